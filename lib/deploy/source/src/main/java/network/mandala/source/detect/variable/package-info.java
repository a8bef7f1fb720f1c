/** The variables that a program expects, and which of them are secrets. */
package network.mandala.source.detect.variable;
