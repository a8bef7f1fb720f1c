/**
 * What a build leaves in a project's cache for later ones, and the image that can be made from it
 * by replacing the top layer.
 */
package network.mandala.registry.template;
