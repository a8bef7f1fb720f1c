/** Commands that key holders run in the pods of their agents. */
package network.mandala.bridge.exec;
