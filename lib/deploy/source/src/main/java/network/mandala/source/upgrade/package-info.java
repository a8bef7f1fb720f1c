/** The third stage, which keeps what a deployed application and its data depend on. */
package network.mandala.source.upgrade;
