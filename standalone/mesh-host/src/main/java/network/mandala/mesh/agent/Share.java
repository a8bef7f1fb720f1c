package network.mandala.mesh.agent;

/**
 * This machine's part of an app.
 *
 * @param othersServe whether the other machines run theirs; until then, nothing that serves here is
 *     given up
 */
public record Share(int instances, boolean othersServe) {}
