/** The gateway's metrics and OpenTelemetry traces. */
package network.mandala.gateway.telemetry;
