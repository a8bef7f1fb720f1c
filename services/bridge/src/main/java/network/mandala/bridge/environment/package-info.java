/** The environment variables of projects and agents. */
package network.mandala.bridge.environment;
