/** How programs connect to the API server and write resources. */
package network.mandala.kubernetes;
