/** The provider's commands for invitations and vouchers. */
package network.mandala.admin.code;
