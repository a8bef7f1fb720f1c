package network.mandala.source.detect.compose.model;

/**
 * Something in a Compose file that would not mean here what it means with Compose.
 *
 * @param service empty if it concerns the whole file
 * @param key as the file writes it, such as cap_add
 * @param text says what is wrong and what to do, without any value of a variable
 */
public record Problem(String service, String key, String text) {}
