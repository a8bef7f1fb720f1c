/**
 * Reads configuration once at startup, from a YAML file with environment overrides. All problems,
 * including unknown keys, are reported together.
 */
package network.mandala.runtime.config;
