package network.mandala.source.detect.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.http.Json;
import network.mandala.text.ShellWords;

/** Translates a docker run command into the Compose service that means the same. */
final class DockerRun {
  private static final Pattern SWITCH =
      Pattern.compile(
          "-[ditP]+|--(detach|rm|init|interactive|tty|read-only|publish-all|no-healthcheck)(=.*)?");
  private static final Pattern IGNORED =
      Pattern.compile(
          "-[hl]|--(name|restart|pull|platform|hostname|label|link|network-alias|env-file|(log|health|stop)-[a-z-]+)");
  private static final Pattern BLANK =
      Pattern.compile("\\$\\([^()]{0,200}\\)|`[^`]{1,200}`|<[^<>]{1,80}>");
  private static final Map<String, String> SHORT =
      Map.ofEntries(
          Map.entry("-p", "--publish"),
          Map.entry("-v", "--volume"),
          Map.entry("-e", "--env"),
          Map.entry("-u", "--user"),
          Map.entry("-w", "--workdir"),
          Map.entry("-m", "--memory"),
          Map.entry("--net", "--network"));
  private static final Map<String, String> LISTS =
      Map.ofEntries(
          Map.entry("--publish", "ports"),
          Map.entry("--volume", "volumes"),
          Map.entry("--env", "environment"),
          Map.entry("--cap-add", "cap_add"),
          Map.entry("--cap-drop", "cap_drop"),
          Map.entry("--add-host", "extra_hosts"),
          Map.entry("--device", "devices"),
          Map.entry("--security-opt", "security_opt"),
          Map.entry("--tmpfs", "tmpfs"),
          Map.entry("--expose", "expose"));
  private static final Map<String, String> VALUES =
      Map.ofEntries(
          Map.entry("--user", "user"),
          Map.entry("--workdir", "working_dir"),
          Map.entry("--memory", "mem_limit"),
          Map.entry("--entrypoint", "entrypoint"),
          Map.entry("--shm-size", "shm_size"),
          Map.entry("--ipc", "ipc"),
          Map.entry("--gpus", "gpus"),
          Map.entry("--cpus", "cpus"),
          Map.entry("--pid", "pid"));

  private DockerRun() {}

  /**
   * Returns nothing if the command has no image, or an option that is not known here.
   *
   * @param arguments what follows docker run, on one line
   */
  static Optional<ObjectNode> service(String arguments) {
    var words = words(arguments);
    var service = Json.object();
    while (!words.isEmpty() && words.peek().startsWith("-")) {
      var word = words.remove();
      if (word.equals("--privileged")) {
        service.put("privileged", true);
      } else if (!SWITCH.matcher(word).matches()) {
        var parts = word.split(word.startsWith("--") ? "=" : "(?<=^..)=?(?=.)", 2);
        var value = parts.length == 2 ? parts[1] : words.poll();
        if (value == null || !add(service, SHORT.getOrDefault(parts[0], parts[0]), value)) {
          return Optional.empty();
        }
      }
    }
    if (words.isEmpty()) {
      return Optional.empty();
    }
    service.put("image", words.remove());
    words.forEach(word -> service.withArrayProperty("command").add(word));
    return Optional.of(service);
  }

  /** What the reader or their shell would fill in becomes one placeholder. */
  private static Deque<String> words(String arguments) {
    var line =
        arguments
            .replaceAll("(?i)\\$\\(pwd\\)|`pwd`|\\$\\{?PWD}?", ".")
            .replaceAll("\\$\\(id -[ug]\\)", "1000")
            .replaceAll("`#[^`]{0,200}`", "");
    return ShellWords.split(BLANK.matcher(line).replaceAll("<value>")).stream()
        .takeWhile(word -> !word.matches("#.*|[&|;>]+"))
        .collect(Collectors.toCollection(ArrayDeque::new));
  }

  private static boolean add(ObjectNode service, String option, String value) {
    if (LISTS.containsKey(option)) {
      service.withArrayProperty(LISTS.get(option)).add(value);
    } else if (VALUES.containsKey(option)) {
      service.put(VALUES.get(option), value);
    } else if (option.equals("--mount")) {
      mount(service, value);
    } else if (option.equals("--network") && value.equals("host")) {
      service.put("network_mode", value);
    } else {
      return option.equals("--network") || IGNORED.matcher(option).matches();
    }
    return true;
  }

  private static void mount(ObjectNode service, String value) {
    var fields = new HashMap<String, String>();
    for (var field : value.split(",", -1)) {
      var parts = List.of(field.split("=", 2));
      fields.put(
          parts
              .getFirst()
              .replaceFirst("^src$", "source")
              .replaceFirst("^(dst|destination)$", "target"),
          parts.getLast());
    }
    var target = fields.getOrDefault("target", "");
    if ("tmpfs".equals(fields.get("type"))) {
      service.withArrayProperty("tmpfs").add(target);
    } else {
      service
          .withArrayProperty("volumes")
          .add(
              fields.getOrDefault("source", "data")
                  + ":"
                  + target
                  + (fields.containsKey("readonly") ? ":ro" : ""));
    }
  }
}
