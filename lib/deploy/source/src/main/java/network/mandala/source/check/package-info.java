/** The fourth stage, which adds notices to a plan or refuses it, and never changes it. */
package network.mandala.source.check;
