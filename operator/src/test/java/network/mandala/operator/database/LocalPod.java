package network.mandala.operator.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** One container of a {@link LocalDatabase}. What it says is read once it has ended. */
record LocalPod(Process process, Path folder) {

  /** Waits for its end. */
  int exitCode() {
    return process.onExit().join().exitValue();
  }

  /** Waits for its end, and fails the test unless it succeeded. */
  LocalPod succeeded() {
    assertThat(exitCode()).as(this::errors).isZero();
    return this;
  }

  /** The file with its standard output. */
  Path outputFile() {
    exitCode();
    return folder.resolve("output");
  }

  String output() {
    return read(outputFile()).strip();
  }

  String errors() {
    exitCode();
    return read(folder.resolve("errors"));
  }

  /** What Kubernetes puts into the pod's status, where the operator reads it. */
  String terminationMessage() {
    boolean failed = exitCode() != 0;
    var message = read(folder.resolve("termination-log"));
    return message.isEmpty() && failed ? output() + errors() : message;
  }

  /** The lines "note: ..." for the tenant. */
  List<String> notes() {
    return errors().lines().filter(line -> line.startsWith("note: ")).toList();
  }

  /** Sends SIGTERM to the container's first process, and waits for its end. */
  void terminate() {
    // The processes between are nsenter and unshare.
    process
        .children()
        .flatMap(ProcessHandle::children)
        .min(Comparator.comparingLong(ProcessHandle::pid))
        .ifPresent(ProcessHandle::destroy);
    exitCode();
  }

  /** Ends it as a lack of memory would. */
  void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    exitCode();
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
