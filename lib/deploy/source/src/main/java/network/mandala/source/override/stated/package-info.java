/** Applies the options and the plan file to the services, and chooses the main one. */
package network.mandala.source.override.stated;
