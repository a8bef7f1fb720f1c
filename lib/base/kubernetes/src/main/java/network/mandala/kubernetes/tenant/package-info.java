/** What the operator and a project's tenants exchange through objects in its namespace. */
package network.mandala.kubernetes.tenant;
