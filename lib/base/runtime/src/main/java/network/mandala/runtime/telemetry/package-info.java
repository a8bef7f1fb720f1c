/** Exports spans and metrics over OTLP. A process that uses it declares OpenTelemetry itself. */
package network.mandala.runtime.telemetry;
