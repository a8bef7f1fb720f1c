package network.mandala.mesh.agent;

/**
 * How busy an app is on one machine.
 *
 * @param measured how many of its serving instances have a CPU reading
 * @param cpuPercent the sum of those readings, each in percent of the instance's CPU limit
 * @param wanted how many instances that machine wants in the whole mesh; 0 if the minimum suffices
 */
public record Load(int measured, int cpuPercent, int wanted) {}
