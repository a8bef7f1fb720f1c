package network.mandala.source.detect.variable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Origin;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.detect.DockerfileFacts;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ProgramText;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.Source;
import network.mandala.source.detect.build.StartObstacles;

/**
 * A value of a service's variable that everybody who reads the repository knows.
 *
 * @param from the file that has it
 */
public record RepositoryValue(
    ServiceFacts service,
    String name,
    String value,
    String from,
    Place place,
    SecretPurpose purpose) {

  /** How the value reaches the program. */
  public enum Place {
    /** The person has written it into the plan's file, so it is never replaced. */
    STATED,
    /** The plan sets it. */
    SET,
    /** The image has it, in its Dockerfile or in an example that it loads. */
    IMAGE,
    /** The code falls back on it. */
    CODE,
    /** It is only shown. The program may well have the same default. */
    EXAMPLE
  }

  /** Calls such as getenv("NAME", "value"), and process.env.NAME || "value". */
  private static final Pattern IN_CODE =
      Pattern.compile(
          "(?:[Ee]nv|config|environ\\.get|ENV\\.fetch|ENV|env\\.str)[.(\\[]\\s{0,20}[\"']?([A-Z][A-Z0-9_]{2,80}+)[\"']?[\\])]?"
              + "\\s{0,20}(?:,|\\|\\||\\?\\?|or )\\s{0,20}(?:default ?= ?)?[\"']([^\"'\\n]{1,200}+)[\"']");

  /** The form of shell scripts and of Spring's settings. */
  private static final Pattern IN_SETTINGS =
      Pattern.compile("\\$\\{([A-Z][A-Z0-9_]{2,80}+):[-=]?+([^?+$}\"'\\n][^$}\\n]{0,200}+)}");

  /** Pydantic fills a field of its settings from the variable of that name. */
  private static final Pattern IN_FIELD =
      Pattern.compile("(?m)^ {4}([A-Z][A-Z0-9_]{2,80}+): str = [\"']([^\"'\\n]{1,200}+)[\"']");

  private static final String[] SECRET_WORDS = {
    "PASS", "PWD", "SECRET", "_KEY", "TOKEN", "SALT", "ACCESS_CODE"
  };

  private static final String OFFERED_LOGIN =
      "(AUTH|ACCESS|APP|WEB|PASSWORD).*|.*(ADMIN|BASIC_AUTH).*";
  private static final int MOST_DEFAULTS = 2000;

  /** Those of all variables, secret or not. Of each name, it is the one that takes effect. */
  public static List<RepositoryValue> of(Source source, Facts facts, ServiceFacts service) {
    var found = new LinkedHashMap<String, Map.Entry<Place, Found<String>>>();
    service
        .environment()
        .forEach(
            (name, value) ->
                found.put(
                    name,
                    Map.entry(value.origin() == Origin.STATED ? Place.STATED : Place.SET, value)));
    var dockerfile = DockerfileFacts.of(source, service);
    dockerfile
        .image()
        .environment()
        .forEach(
            (name, value) ->
                found.putIfAbsent(name, Map.entry(Place.IMAGE, service.dockerfile().with(value))));
    var examples = ExampleFiles.of(source, service);
    var example = examples.values();
    var loaded =
        example.values().stream()
            .map(Found::from)
            .distinct()
            .filter(path -> isLoaded(source, service, dockerfile, path))
            .toList();
    example.forEach(
        (name, value) -> {
          if (loaded.contains(value.from()) && !value.value().isBlank()) {
            found.putIfAbsent(name, Map.entry(Place.IMAGE, value));
          }
        });
    var code = ProgramText.of(source, service);
    var fields =
        code.texts().entrySet().stream()
            .filter(
                file ->
                    source.hasThirdRules()
                        && file.getValue().contains("(BaseSettings)")
                        && !file.getValue().contains("env_prefix"))
            .flatMap(
                file ->
                    IN_FIELD
                        .matcher(file.getValue())
                        .results()
                        .map(field -> Found.guessed(field, file.getKey())));
    Stream.concat(
            Stream.concat(code.find(IN_CODE, SECRET_WORDS), code.find(IN_SETTINGS, SECRET_WORDS)),
            fields)
        .limit(MOST_DEFAULTS)
        .forEach(
            match ->
                found.merge(
                    match.value().group(1),
                    Map.entry(Place.CODE, match.map(one -> one.group(2))),
                    // An empty variable lets most programs take their default.
                    (set, fallback) ->
                        set.getKey() != Place.STATED && set.getValue().value().isEmpty()
                            ? fallback
                            : set));
    example.forEach((name, value) -> found.putIfAbsent(name, Map.entry(Place.EXAMPLE, value)));
    // A login that a comment offers is off until somebody sets it.
    examples
        .commented()
        .forEach(
            (name, value) -> {
              if (SecretPurpose.ofName(name) == SecretPurpose.LOGIN
                  && name.matches(OFFERED_LOGIN)) {
                found.putIfAbsent(name, Map.entry(Place.EXAMPLE, value.with("")));
              }
            });
    service.generated().keySet().forEach(found::remove);
    var texts = new TreeMap<String, String>();
    facts.optional().forEach(name -> texts.put(name, ""));
    found.forEach((name, entry) -> texts.put(name, entry.getValue().value()));
    var around = SecretPurpose.Surroundings.of(facts, service, texts);
    return found.entrySet().stream()
        .filter(entry -> !texts.get(entry.getKey()).contains("${{"))
        .map(
            entry -> {
              var value = entry.getValue().getValue();
              return new RepositoryValue(
                  service,
                  entry.getKey(),
                  value.value(),
                  value.from(),
                  entry.getValue().getKey(),
                  SecretPurpose.of(entry.getKey(), value.value(), around));
            })
        .toList();
  }

  /** Whether something that builds or starts the program names the example. */
  private static boolean isLoaded(
      Source source, ServiceFacts service, DockerfileFacts dockerfile, String path) {
    var files = source.filesOf(service);
    var start = dockerfile.image().start() + " " + service.commandLine().value();
    var name = path.substring(path.lastIndexOf('/') + 1);
    return Stream.concat(
            Stream.of(dockerfile.text(), start, commands(service)),
            StartObstacles.scripts(files, start).stream()
                .flatMap(script -> files.text(script).stream()))
        .anyMatch(text -> text.contains(name));
  }

  private static String commands(ServiceFacts service) {
    var plan = service.buildPlan();
    return Stream.concat(
            plan.steps().stream().map(Step::command),
            plan.processes().stream().map(Process::command))
        .collect(Collectors.joining("\n"));
  }

  /** Of {@code user:password}, only the password. */
  public String secret() {
    return isPair() ? value.substring(value.indexOf(':') + 1) : value;
  }

  public boolean isPasswordHash() {
    return name.matches(".*PASS.*_HASH")
        || secret().matches("(?s)\\$+(2[aby]|argon2\\w*|apr1|[56])\\$.*|pbkdf2.*");
  }

  public boolean isPair() {
    return purpose == SecretPurpose.LOGIN && name.matches(".*(AUTH|CREDENTIALS|LOGIN|USERS)");
  }
}
