/**
 * The client for Runners. {@code Runners} opens a {@code ModelBackend} for each supported protocol;
 * all of them use one {@code RunnerClient} for HTTP.
 */
package network.mandala.inference.client;
