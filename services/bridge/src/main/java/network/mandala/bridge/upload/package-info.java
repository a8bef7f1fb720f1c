/** Checks uploads to signed URLs, stores them and starts their deployment. */
package network.mandala.bridge.upload;
