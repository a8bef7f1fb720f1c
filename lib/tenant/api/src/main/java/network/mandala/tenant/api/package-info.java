/** What a tenant can do: the operations, and the catalog that routes, roles and tools come from. */
package network.mandala.tenant.api;
