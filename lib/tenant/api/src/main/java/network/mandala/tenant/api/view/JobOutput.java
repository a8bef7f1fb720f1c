package network.mandala.tenant.api.view;

/**
 * What a job wrote.
 *
 * @param text null if it is large or binary, and must be downloaded
 */
public record JobOutput(String text, String sha256) {}
