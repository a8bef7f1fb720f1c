package network.mandala.builder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Runs services/network-wait at the start of a build's first step, so that the JVM starts while the
 * pod's network policies arrive. A container of its own would add two seconds to each build.
 */
final class PolicyWait {
  /** The operator adds it after the step's name. */
  static final String OPTION = "--await-policies";

  private PolicyWait() {}

  /** Returns when the policies are enforced. The program has its own time limit. */
  static void run(Path program) throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(program.toString(), "-policies").redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new BuildFailed(
          Reason.NODE_ERROR,
          "The node could not start the build: %s."
              .formatted(
                  output.isBlank() ? "the wait for its network was stopped" : output.strip()));
    }
  }
}
