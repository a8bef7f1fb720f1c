package network.mandala.mesh.agent;

import network.mandala.identity.spore.SporeManifest;
import network.mandala.terminal.Failure;

/** What one instance may use. */
public record Limits(long cpuMilli, long memoryMb) {
  /** The manifest's nutrients, or else all of this budget. Fails if they exceed it. */
  public Limits grant(SporeManifest manifest) {
    if (manifest.cpuMilli() > cpuMilli || manifest.memoryMb() > memoryMb) {
      throw new Failure(
          ("the spore needs %d millicores and %d MiB, and its budget has %d and %d: raise"
                  + " -cpu-milli and -memory-mb, or the Budget")
              .formatted(manifest.cpuMilli(), manifest.memoryMb(), cpuMilli, memoryMb));
    }
    return new Limits(
        manifest.cpuMilli() > 0 ? manifest.cpuMilli() : cpuMilli,
        manifest.memoryMb() > 0 ? manifest.memoryMb() : memoryMb);
  }
}
