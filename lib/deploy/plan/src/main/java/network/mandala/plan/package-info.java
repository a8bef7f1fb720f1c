/** A plan says how an application is built and started. The source library detects it. */
package network.mandala.plan;
