package network.mandala.operator.image;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import network.mandala.operator.registry.Access;
import network.mandala.registry.Reference;
import network.mandala.registry.artifact.Limits;
import network.mandala.registry.template.TopLayerBuild;

/** Runs a {@link TopLayerBuild} in this process, within bounds. Thread-safe. */
public final class TopLayerImages {
  /** Each holds up to four times the 8 MiB of a small source, and a reconciler's thread. */
  private static final int AT_ONCE = 2;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final InstallationRegistry registry;
  private final ProjectSlots slots = new ProjectSlots(AT_ONCE, TIMEOUT);

  public TopLayerImages(InstallationRegistry registry) {
    this.registry = registry;
  }

  /**
   * As {@link TopLayerBuild} has them.
   *
   * @param access all that it may do in the registry
   */
  public record Request(
      String template,
      String source,
      String plan,
      String base,
      String target,
      long maxSourceBytes,
      int maxSourceFiles,
      List<Access> access) {}

  /**
   * @param image by digest
   */
  public record Built(String image, String log) {}

  /** Empty if a pod is needed, for whatever reason. */
  public Optional<Built> build(String project, String uid, Request request, LocalDate todayUtc) {
    return slots.call(project, () -> run(project, uid, request, todayUtc));
  }

  private Optional<Built> run(String project, String uid, Request request, LocalDate todayUtc)
      throws IOException {
    var build =
        new TopLayerBuild(
            Reference.parse(request.template()),
            Reference.parse(request.source()),
            request.plan(),
            Reference.parse(request.base()),
            Reference.parse(request.target()),
            Limits.DEFAULT.with(request.maxSourceBytes(), request.maxSourceFiles()));
    try (var client = registry.open(project, uid, request.access())) {
      return build
          .run(client, todayUtc)
          .map(made -> new Built(made.image().toString(), made.log()));
    }
  }
}
