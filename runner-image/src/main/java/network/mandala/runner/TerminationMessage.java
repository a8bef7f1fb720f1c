package network.mandala.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.llama.ModelLoadException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the container's termination message. */
record TerminationMessage(Path file) {
  private static final Logger log = LoggerFactory.getLogger(TerminationMessage.class);

  /** Kubernetes reads 4096 bytes. */
  private static final int MAX_LENGTH = 1000;

  void say(ModelLoadException why) {
    var text = why.reason() + " " + why.getMessage().lines().findFirst().orElse("");
    log.error("{}", text);
    try {
      Files.writeString(file, text.substring(0, Math.min(MAX_LENGTH, text.length())));
    } catch (IOException e) {
      log.debug("Cannot write the termination message: {}", e.getMessage());
    }
  }
}
