package network.mandala.tenant.api.view;

/**
 * A one-off pod.
 *
 * @param pod null until it runs
 * @param message what it waits for
 */
public record OneOffPod(String pod, String message) {}
