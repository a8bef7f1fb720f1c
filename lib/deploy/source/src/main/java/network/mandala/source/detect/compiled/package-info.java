/** Programs in Go, Rust, Ruby and Java, and sites that need no program once they are built. */
package network.mandala.source.detect.compiled;
