package network.mandala.mesh.message;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.Message.Plan;

/**
 * Lets a single instance, which may hold state, grow only to a max that its owner chose. Earlier
 * versions stored a max that nobody chose, and they refuse a Plan with a new member. So the choice
 * is an empty file {@code APP.max-COUNT} beside the messages. Not thread-safe.
 */
public final class ScalingConsent {
  private final Path folder;
  private final Log log;
  private List<Issued> reported = List.of();

  public ScalingConsent(Path folder, Log log) {
    this.folder = folder;
    this.log = log;
  }

  public boolean isMissing(Plan plan) {
    return plan.growsFromOne() && !Files.exists(file(plan));
  }

  public void save(Plan plan) throws IOException {
    if (isMissing(plan)) {
      Files.write(file(plan), new byte[0]);
    }
  }

  public void delete(Plan plan) throws IOException {
    Files.deleteIfExists(file(plan));
  }

  /** Deletes the app's choices of any other max. */
  public void deleteOthers(Plan plan) throws IOException {
    var name = Pattern.quote(plan.appName()) + "[.]max-[0-9]+";
    try (var files =
        Files.newDirectoryStream(folder, it -> it.getFileName().toString().matches(name))) {
      for (var file : files) {
        if (!file.equals(file(plan))) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /** Holds each Plan without consent at one instance, and says when that begins and ends. */
  public List<Issued> apply(List<Issued> messages) {
    var held =
        messages.stream()
            .filter(it -> it.message() instanceof Plan plan && isMissing(plan))
            .toList();
    for (var issued : held) {
      if (!reported.contains(issued) && issued.message() instanceof Plan plan) {
        log.info(
            "%s: keeping a single instance. To allow %d, use -max-instances or create the file %s",
            plan.appName(), plan.max(), file(plan));
      }
    }
    for (var issued : reported) {
      if (messages.contains(issued)
          && !held.contains(issued)
          && issued.message() instanceof Plan plan) {
        log.info("%s: allowing up to %d instances", plan.appName(), plan.max());
      }
    }
    reported = held;
    return messages.stream()
        .map(it -> held.contains(it) ? it.keepingSingleInstance() : it)
        .toList();
  }

  private Path file(Plan plan) {
    return folder.resolve(plan.appName() + ".max-" + plan.max());
  }
}
