/**
 * Carries an application to another project, in an encrypted file or directly. It uses only
 * tenants' operations.
 */
package network.mandala.tenant.service.archive;
