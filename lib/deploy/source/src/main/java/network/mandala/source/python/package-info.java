/** Programs in Python. */
package network.mandala.source.python;
