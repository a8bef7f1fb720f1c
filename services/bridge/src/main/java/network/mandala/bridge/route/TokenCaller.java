package network.mandala.bridge.route;

import network.mandala.tenant.api.request.TenantRole;

/**
 * The holder of a valid bearer token.
 *
 * @param actor for logs; at most 66 ASCII characters, without spaces
 * @param issued false for a tenant with a kubeconfig
 */
public record TokenCaller(String actor, String project, TenantRole role, boolean issued) {}
