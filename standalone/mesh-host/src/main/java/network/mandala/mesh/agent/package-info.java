/** The agents of one machine: they verify, start, check, restart and update spores as processes. */
package network.mandala.mesh.agent;
