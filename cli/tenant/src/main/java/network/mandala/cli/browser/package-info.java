/** Opens the person's browser, also signed in to a provider's web console. */
package network.mandala.cli.browser;
