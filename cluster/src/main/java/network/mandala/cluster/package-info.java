/** Which Kubernetes cluster the command line works with, and how it is started. */
package network.mandala.cluster;
