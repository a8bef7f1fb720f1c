package network.mandala.source.detect.python;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Process;

/** Programs that take tasks from a queue. */
final class Workers {
  private static final Pattern ARQ = Pattern.compile("(?m)^class[ \\t]+WorkerSettings\\b");
  private static final Pattern DRAMATIQ = Pattern.compile("(?m)^@dramatiq\\.actor|^@actor");

  private Workers() {}

  /** The one of a folder, as its own documentation starts it. */
  static Optional<Process> find(PythonFiles files) {
    return files.paths().stream().flatMap(path -> of(files.file(path), files).stream()).findFirst();
  }

  private static Optional<Process> of(PythonFile file, PythonFiles files) {
    Optional<String> command = Optional.empty();
    if (file.imports("celery") && makesCelery(file)) {
      command = Optional.of("celery --app %s worker --loglevel INFO");
    } else if (file.imports("dramatiq") && DRAMATIQ.matcher(file.code()).find()) {
      command = Optional.of("dramatiq %s");
    } else if (ARQ.matcher(file.code()).find()) {
      command = Optional.of("arq %s.WorkerSettings");
    }
    return command.map(
        text -> {
          var module = files.module(file.path());
          String line = text.formatted(module.name());
          return Process.worker(new Found<>(Served.inRoot(module.root(), line), file.path()));
        });
  }

  private static boolean makesCelery(PythonFile file) {
    return file.values().values().stream()
        .flatMap(value -> value.call().stream())
        .map(Call::name)
        .anyMatch(List.of("Celery")::contains);
  }
}
