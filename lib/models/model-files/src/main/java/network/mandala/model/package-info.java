/**
 * Reads the headers of GGUF and ONNX files, and generates a tiny model. Depends only on the JDK.
 */
package network.mandala.model;
