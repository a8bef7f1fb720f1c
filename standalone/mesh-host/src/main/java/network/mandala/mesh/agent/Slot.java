package network.mandala.mesh.agent;

import java.nio.file.Path;
import network.mandala.mesh.log.LogFile;

/**
 * The names and files of one instance.
 *
 * @param nodeId its agent
 * @param name unique in this run
 */
record Slot(Path runFolder, String nodeId, String app, String name) {
  /** The folders of instances lie apart, so that only they are deleted. */
  static Path instancesOf(Path runFolder, String nodeId) {
    return runFolder.resolve(nodeId).resolve("instances");
  }

  Path folder() {
    return instancesOf(runFolder, nodeId).resolve(name);
  }

  LogFile output() {
    return new LogFile(runFolder.resolve(nodeId).resolve(app + ".log"));
  }
}
