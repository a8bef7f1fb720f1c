/**
 * The handlers of {@code /v2}, with problem details (RFC 9457) and cursor pagination. They share
 * their operations with /api/v1.
 */
package network.mandala.bridge.v2;
