/** The secrets and configuration that an app reads as files, outside its signed bundle. */
package network.mandala.mesh.files;
