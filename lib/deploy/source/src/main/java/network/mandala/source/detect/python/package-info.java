/** Programs in Python. */
package network.mandala.source.detect.python;
