package network.mandala.builder;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.http.Json;

/**
 * How a step ended, as it is left in the termination log for the operator to read from the Pod's
 * status.
 */
sealed interface Outcome {
  /**
   * The image is in the registry.
   *
   * @param image by digest
   * @param sizeBytes of all its layers, compressed, with those of the base
   * @param site image of the static site that was made in the same step, by digest; empty: none was
   */
  record Assembled(
      String image,
      String digest,
      long sizeBytes,
      long durationMillis,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String site)
      implements Outcome {

    public Assembled {
      site = site == null ? "" : site;
    }

    Assembled withSite(String image) {
      return new Assembled(image(), digest, sizeBytes, durationMillis, image);
    }
  }

  /** Nothing for the operator to know: the source is unpacked, or an earlier step has said it. */
  record Done() implements Outcome {}

  /**
   * @param storedPlan the digest of the plan in the repository of the source
   * @param message makes an earlier operator, which cannot read that, fetch again
   */
  record Planned(String storedPlan, String message) implements Outcome {}

  /** The repository is still at the commit that was planned last. */
  record Unchanged(String commit) implements Outcome {}

  /**
   * @param outage whether the provider is at fault, by {@link RegistryOutage} or {@link PolicyWait}
   */
  record Failed(
      String reason, String message, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean outage)
      implements Outcome {
    /**
     * Kubernetes keeps 4096 bytes of a termination log: so many letters surely fit, however JSON
     * writes them.
     */
    private static final int MAX_LETTERS = 600;

    public Failed {
      message =
          message.length() <= MAX_LETTERS ? message : message.substring(0, MAX_LETTERS - 3) + "...";
    }

    Failed(String reason, String message) {
      this(reason, message, false);
    }
  }

  default void write(Path terminationLog) throws IOException {
    if (!(this instanceof Done)) {
      Files.write(terminationLog, Json.PLAIN.writeValueAsBytes(this));
    }
  }
}
