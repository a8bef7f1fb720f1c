/** Files of models, out of the web: over https alone, and only as those that they should be. */
package network.mandala.registry.download;
