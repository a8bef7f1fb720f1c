/** Custom domains: verified here, then written to the Agent. */
package network.mandala.bridge.domain;
