/** The commands by which a provider traces and blocks a project. */
package network.mandala.admin.abuse;
