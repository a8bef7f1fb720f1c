/** The stage that returns notices about a plan. It neither changes nor refuses one. */
package network.mandala.source.check;
