/** The one implementation of the tenants' operations, for the command line and the bridge. */
package network.mandala.tenant.service;
