/** Exports applications to their tenants' buckets, on the schedules that owners have set. */
package network.mandala.bridge.schedule;
