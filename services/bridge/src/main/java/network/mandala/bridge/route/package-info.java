/** The request pipeline and path matching. The route tables are in the parent package. */
package network.mandala.bridge.route;
