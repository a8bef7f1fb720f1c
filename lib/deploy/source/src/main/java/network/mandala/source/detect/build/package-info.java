/** Puts the rules of all languages together: the way into this module. */
package network.mandala.source.detect.build;
