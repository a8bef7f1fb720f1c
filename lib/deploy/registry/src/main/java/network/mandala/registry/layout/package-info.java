/** Images in files, as the OCI image layout has them, and their way to and from a registry. */
package network.mandala.registry.layout;
