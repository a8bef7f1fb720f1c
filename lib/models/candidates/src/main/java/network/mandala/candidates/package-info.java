/** This package translates Runners for the scheduler, which knows no Kubernetes. */
package network.mandala.candidates;
