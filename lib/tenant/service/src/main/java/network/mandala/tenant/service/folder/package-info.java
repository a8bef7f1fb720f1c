/** Turns a folder, a template, a repository or an image into pushes, for every client. */
package network.mandala.tenant.service.folder;
