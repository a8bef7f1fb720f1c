package network.mandala.mesh.agent;

import network.mandala.mesh.message.Desired;

/** All of a Plan and its Budget that a running process cannot change. */
record Revision(String digest, int firstPort, int cpuMilli, int memoryMb, String filesDigest) {
  static Revision of(Desired.App app) {
    return new Revision(
        app.plan().digest(),
        app.plan().port(),
        app.budget().cpuMilli(),
        app.budget().memoryMb(),
        app.filesDigest());
  }

  String shortDigest() {
    return digest.substring(0, 8);
  }
}
