/** fedai-node: the gateway as one process, configured by variables, with its state in a folder. */
package network.mandala.gateway.standalone;
