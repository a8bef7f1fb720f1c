/** What operations return. */
package network.mandala.tenant.api.view;
