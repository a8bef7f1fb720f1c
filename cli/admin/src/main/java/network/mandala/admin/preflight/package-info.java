/** Checks a provider's cluster before Mandala is installed, and derives chart values from it. */
package network.mandala.admin.preflight;
