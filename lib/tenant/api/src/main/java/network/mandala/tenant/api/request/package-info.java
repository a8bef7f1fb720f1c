/** What operations take. */
package network.mandala.tenant.api.request;
