/**
 * The environment variables of the fed-ai node and the Mandala Node: their forms, defaults and
 * counterparts here, and the check of a set of them. No I/O.
 */
package network.mandala.legacy;
