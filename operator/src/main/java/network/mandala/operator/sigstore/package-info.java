/** Verifies keyless Sigstore signatures offline. No other package uses Sigstore's library. */
package network.mandala.operator.sigstore;
