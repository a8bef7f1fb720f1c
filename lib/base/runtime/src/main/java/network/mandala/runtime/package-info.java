/** What all server processes share: lifecycle, health checks, periodic tasks and address rules. */
package network.mandala.runtime;
