/** Shows a project's payments and charges. */
package network.mandala.bridge.billing;
