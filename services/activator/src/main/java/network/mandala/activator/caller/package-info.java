/** Which pod of which project has an address. */
package network.mandala.activator.caller;
