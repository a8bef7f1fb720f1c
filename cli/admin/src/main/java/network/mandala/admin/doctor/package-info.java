/** {@code mandala doctor}: tries an installation as a tenant would, and explains what fails. */
package network.mandala.admin.doctor;
