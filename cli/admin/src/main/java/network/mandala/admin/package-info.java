/** The provider's administration: installation, servers, backups and key rotation. */
package network.mandala.admin;
