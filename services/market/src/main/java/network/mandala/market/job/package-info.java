/** Runs the network's jobs as InferenceJobs, and reads their results back. */
package network.mandala.market.job;
