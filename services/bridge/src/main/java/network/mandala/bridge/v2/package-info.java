/**
 * The routes of {@code /v2}, with problem details (RFC 9457) and cursor pagination. They share
 * their operations with /api/v1. A route is a resource's method with a {@link Route}, and its
 * request and reply are records, from which {@link OpenApi} generates the document.
 */
package network.mandala.bridge.v2;
