/**
 * Writes, reads and loads the encrypted file of an application. It uses only tenants' operations.
 */
package network.mandala.tenant.service.archive;
