package network.mandala.source.detect.compose.model;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Compose project from a seed, with an override, an include, a base file and env files. */
final class GeneratedFiles {
  private static final List<String> NAMES = List.of("A", "B", "C", "SET", "EMPTY", "UNSET");
  private static final int SERVICES = 6;

  private final Random random;

  GeneratedFiles(long seed) {
    random = new Random(seed);
  }

  Map<String, String> files() {
    var files = new HashMap<String, String>();
    for (var file : List.of(".env", "one.env", "more/.env", "more/one.env", "base/one.env")) {
      files.put(file, some(8, "\n", this::envLine) + "\n");
    }
    for (var folder : List.of("", "more/", "base/")) {
      files.put(
          folder + "raw.env", some(4, "\n", () -> name() + "=" + any("\"$A\" # b", "'c' ", "")));
    }
    files.put("base/base.yaml", "services:\n" + services("base", _ -> ""));
    files.put("more/more.yaml", "services:\n" + services("included", _ -> ""));
    files.put(
        "compose.yaml",
        "include: [%s]\n"
                .formatted(
                    any(
                        "more/more.yaml",
                        "{path: more/more.yaml, env_file: one.env}",
                        "{path: [more/more.yaml], project_directory: .}"))
            + "x-shared: &shared {A: anchored, D: '${B:-d}'}\n"
            + "volumes: {data: {}, more: {}}\n"
            + "services:\n  needed: {image: needed}\n  other: {image: other}\n"
            + services("own", this::base));
    files.put(
        "second.yaml",
        "x-shared: &shared {A: second}\nservices:\n"
            + IntStream.range(0, SERVICES)
                .mapToObj(
                    index ->
                        "  own%d:\n    image: second\n%s"
                            .formatted(index, keys("!reset ", "!override ", "", "", "")))
                .collect(Collectors.joining()));
    return files;
  }

  private String base(int index) {
    return any(
        "",
        "    extends: {file: base/base.yaml, service: base%d}\n".formatted(index),
        "    extends: included%d\n".formatted(index),
        index == 0 ? "" : "    extends: {service: own%d}\n".formatted(index - 1));
  }

  private String services(String prefix, IntFunction<String> base) {
    return IntStream.range(0, SERVICES)
        .mapToObj(
            index -> {
              var inherits = base.apply(index);
              var keys = inherits.isEmpty() ? keys("") : keys("!reset ", "!override ", "", "", "");
              return "  %s%d:\n    image: i\n%s%s"
                  .formatted(
                      prefix,
                      index,
                      inherits,
                      prefix.equals("own") ? keys : keys.replace("<<: *shared, ", ""));
            })
        .collect(Collectors.joining());
  }

  private String keys(String... tags) {
    var keys = new LinkedHashMap<String, String>();
    keys.put("environment", variables());
    keys.put("labels", any("[a=1, b]", "{a: two, c: '$SET'}"));
    keys.put("command", any("[run, 'two words']", quoted(some(4, " ", this::word))));
    keys.put("entrypoint", any("[]", "''", "sh -c"));
    keys.put(
        "build",
        any(
            ".",
            "./api/../web",
            "{context: .., target: t}",
            "{context: x, dockerfile: d/f, args: " + variables() + "}"));
    keys.put("ports", "[" + some(3, ", ", this::port) + "]");
    keys.put("volumes", "[" + some(3, ", ", this::volume) + "]");
    keys.put(
        "env_file",
        any(
            "one.env",
            "[one.env, {path: raw.env, format: raw}]",
            "[{path: absent.env, required: false}]"));
    keys.put(
        "depends_on",
        any(
            "[needed]",
            "{needed: {condition: service_healthy}}",
            "{other: {condition: service_started, required: false}}"));
    keys.put("healthcheck", any("{test: curl x}", "{test: [CMD, a], retries: 2}", "{retries: 5}"));
    keys.put("tmpfs", any("/run", "[/run, /x]"));
    keys.put("expose", any("[1]", "['1', '2']"));
    keys.put("extra_hosts", any("['a:1.2.3.4']", "{b: 1.2.3.5}"));
    keys.put("working_dir", quoted("/" + template()));
    return keys.entrySet().stream()
        .filter(_ -> random.nextBoolean())
        .map(key -> "    %s: %s%s\n".formatted(key.getKey(), any(tags), key.getValue()))
        .collect(Collectors.joining());
  }

  private String variables() {
    if (random.nextBoolean()) {
      return "[" + some(4, ", ", () -> any(name(), quoted(name() + "=" + template()))) + "]";
    }
    return "{%s%s}"
        .formatted(
            any("", "<<: *shared, "),
            NAMES.stream()
                .filter(_ -> random.nextBoolean())
                .map(name -> name + ": " + any(quoted(template()), scalar()))
                .collect(Collectors.joining(", ")));
  }

  private String scalar() {
    return any(
        "null",
        "True",
        "no",
        "1.10",
        "010",
        "0x1F",
        "1_000",
        "1e3",
        "-0.50",
        "08",
        "1.2.3",
        "12:30",
        "+5",
        "2500000.5",
        "0.00001",
        "'1.10'");
  }

  private String port() {
    return any(
        "3000",
        "22:22",
        "'8080:80'",
        "'127.0.0.1:${UNSET:-9000}:90/udp'",
        "'[::1]:81:80'",
        "'127.0.0.1::70'",
        "'7000-7001:8000-8001'",
        "'9000-9005:80'",
        "{target: 80, published: '8080'}");
  }

  private String volume() {
    return any(
        "data:/data",
        "more:/data/",
        "'./conf:/conf:ro,z'",
        "/cache",
        "/etc/localtime:/etc/localtime",
        ".:/app",
        "{type: bind, source: ./files, target: /conf, read_only: true}",
        "{type: tmpfs, target: /t}");
  }

  private String word() {
    return any(
        "run",
        "'a  b'",
        "\"a \\\"b\\\"\"",
        "c\\ d",
        "\"\"",
        "--x=\"y z\"w",
        "$$HOME",
        "'&&'",
        "a'b'c",
        "a && b",
        "a 2>x");
  }

  private String envLine() {
    var value =
        any(
            template(),
            template() + " # comment",
            "'" + template() + any("", "\\'", "\\n", "\nmore") + "'",
            "\""
                + template()
                + any("", "\\\"", "\\n", "\\$A", "\\\\", "\\q", "\\0101", "\nmore")
                + "\""
                + any("", " # c"),
            "#x",
            "`a`");
    return any("", "", "export ", "  ")
        + name()
        + any("=", "=", " = ", ": ")
        + value
        + any("", "", "\n# note", "\n", "\n" + name());
  }

  private String template() {
    return some(3, "", () -> piece(0));
  }

  private String piece(int depth) {
    return switch (random.nextInt(depth > 1 ? 3 : 5)) {
      case 0 -> any("text", "a b", "é", "x=y", "$$", "$$A", "$1", "a#b", "$ ");
      case 1 -> "$" + name() + "/";
      case 2 -> any("${" + name() + "}", "${SET:?needed}", "${EMPTY?}");
      default -> "${" + name() + any(":-", "-", ":+", "+") + piece(depth + 1) + "}";
    };
  }

  private String name() {
    return NAMES.get(random.nextInt(NAMES.size() - 1));
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  private String some(int most, String separator, Supplier<String> each) {
    return Stream.generate(each)
        .limit(1 + random.nextInt(most))
        .collect(Collectors.joining(separator));
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
