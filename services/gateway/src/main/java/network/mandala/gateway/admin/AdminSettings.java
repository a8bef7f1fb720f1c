package network.mandala.gateway.admin;

import java.util.Set;

/**
 * Access to /admin.
 *
 * @param keys npubs; empty disables /admin
 * @param endpoint the base of signed URLs, without a trailing slash
 */
public record AdminSettings(Set<String> keys, String endpoint) {}
