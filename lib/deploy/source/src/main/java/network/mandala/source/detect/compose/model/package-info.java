/**
 * Reads Compose files into the model that {@code docker compose config} prints, and knows the keys
 * of the specification. It decides nothing about agents.
 */
package network.mandala.source.detect.compose.model;
