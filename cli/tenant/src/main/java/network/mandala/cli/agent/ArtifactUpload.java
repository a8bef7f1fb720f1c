package network.mandala.cli.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import network.mandala.registry.CountedStream;
import network.mandala.registry.PushPause;
import network.mandala.registry.artifact.Limits;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.service.folder.SourceFolder;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.TemporaryFile;

/** Brings sources, models and spores to a project's registry. What is there already is not sent. */
public record ArtifactUpload(ProjectApi project, Console console) {
  /** A registry that is being restarted is back by then. */
  private static final Duration OUTAGE = Duration.ofSeconds(30);

  /** Longer than a garbage collection may take by default. */
  private static final Duration PAUSE = Duration.ofMinutes(15);

  /** Returns the artifact's reference, by digest. */
  public String store(Blob blob, Supplier<InputStream> content, Map<String, byte[]> documents) {
    Supplier<String> register = () -> project.pushes().register(blob, documents);
    Instant firstFailure = null;
    boolean lostOnce = false;
    boolean wasPaused = false;
    while (true) {
      try {
        return TenantError.ifFound(register)
            .orElseGet(
                () -> {
                  project
                      .api()
                      .upload(
                          project.name(),
                          blob,
                          () ->
                              new CountedStream(
                                  content.get(),
                                  blob.sizeBytes(),
                                  TransferProgress.uploading(console)));
                  return register.get();
                });
      } catch (TenantError e) {
        if (e.code() == ErrorCode.NOT_FOUND
            && e.getMessage().contains("has no blob")
            && !lostOnce) {
          // Garbage collection takes an upload that is not registered yet.
          lostOnce = true;
          continue;
        }
        firstFailure = Objects.requireNonNullElseGet(firstFailure, Instant::now);
        boolean paused = e.getMessage().contains(PushPause.MESSAGE);
        if (e.code() != ErrorCode.UNAVAILABLE
            || Instant.now().isAfter(firstFailure.plus(paused ? PAUSE : OUTAGE))) {
          throw e;
        }
        if (!paused) {
          console.progress("the registry does not answer, trying again: " + e.getMessage());
        } else if (!wasPaused) {
          console.progress("waiting: " + PushPause.MESSAGE);
        }
        wasPaused = paused;
        LockSupport.parkNanos(OUTAGE.dividedBy(10).toNanos());
      }
    }
  }

  public String store(Blob blob, Path file, Map<String, byte[]> documents) {
    return store(
        blob,
        () -> {
          try {
            return Files.newInputStream(file);
          } catch (IOException e) {
            throw new Failure("cannot read " + file + ": " + e.getMessage(), e);
          }
        },
        documents);
  }

  /** An unchanged folder gives the same artifact. */
  String source(SourceFolder source, String agent) {
    console.progress("packing " + source.folder());
    try (var archive = TemporaryFile.create()) {
      var written = source.pack(agent, Files.newOutputStream(archive.path()), Limits.DEFAULT);
      var packed = written.packed();
      var artifact = store(written.blob(), archive.path(), Map.of());
      console.progress(
          "pushed %d %s, %s packed%s"
              .formatted(
                  packed.files(),
                  packed.files() == 1 ? "file" : "files",
                  TransferProgress.size(packed.packedBytes()),
                  packed.leftOut().isEmpty()
                      ? ""
                      : ", "
                          + packed.leftOut().size()
                          + " left out (.git, node_modules and the like)"));
      packed.leftOut().stream()
          .filter(path -> path.matches("(.*/)?\\.env") && !source.without().contains(path))
          .findFirst()
          .ifPresent(
              path ->
                  console.progress(
                      "%s is left out. If it holds secrets, give it with --secret-file; if defaults, add the line !.env to .mandalaignore"
                          .formatted(path)));
      return artifact;

    } catch (IOException e) {
      throw new Failure("cannot pack " + source.folder() + ": " + e.getMessage(), e);
    }
  }
}
