package network.mandala.peer.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.peer.config.Assignment.Source;

/** The settings in effect, all of them checked. */
public final class PeerConfig {
  private static final int MAX_LIST_ITEMS = 64;
  private static final int MAX_QUOTED = 80;

  private final Map<Setting, Assignment> effective = new EnumMap<>(Setting.class);
  private final List<String> problems = new ArrayList<>();
  private final List<String> unknownVariables;

  private PeerConfig(List<String> unknownVariables) {
    this.unknownVariables = unknownVariables;
  }

  /**
   * @param file null for the one that the environment names, if any
   * @param options in the order of the command line
   * @throws InvalidConfig with all problems, also those of values that are overridden
   */
  public static PeerConfig load(
      Path file, Map<String, String> variables, List<Assignment> options) {
    var environment = new Environment(variables);
    var config = new PeerConfig(environment.unknown());
    Optional.ofNullable(file)
        .or(() -> environment.configFile().map(Path::of))
        .ifPresent(named -> ConfigFile.load(named, config.problems::add).forEach(config::apply));
    environment.assignments().forEach(config::apply);
    options.forEach(config::apply);
    if (!config.problems.isEmpty()) {
      throw new InvalidConfig(config.problems);
    }
    return config;
  }

  private void apply(Assignment given) {
    var setting = given.setting();
    var wrong = given.values().stream().filter(setting.rule().accepts().negate()).findFirst();
    if (wrong.isPresent()) {
      boolean quotes = given.source() != Source.ENVIRONMENT && wrong.get().length() <= MAX_QUOTED;
      problems.add(
          given.origin()
              + " must be "
              + setting.rule().expected()
              + (quotes ? ", not '" + wrong.get() + "'" : ""));
      return;
    }
    var values = given.values().stream().map(value -> normalized(setting.rule(), value)).toList();
    var earlier = effective.get(setting);
    if (earlier != null && earlier.source() == given.source()) {
      if (given.source() != Source.OPTION && !earlier.values().equals(values)) {
        problems.add(
            "%s and %s differ; keep one of them".formatted(earlier.origin(), given.origin()));
      } else if (setting.rule().shape() == Rule.Shape.LIST) {
        values = Stream.concat(earlier.values().stream(), values.stream()).distinct().toList();
      }
    }
    if (values.size() > MAX_LIST_ITEMS) {
      problems.add("%s must have at most %d addresses".formatted(given.origin(), MAX_LIST_ITEMS));
    }
    effective.put(setting, new Assignment(setting, given.source(), given.origin(), values));
  }

  private static String normalized(Rule rule, String value) {
    return switch (rule.shape()) {
      case SWITCH -> Boolean.toString(value.equals("1") || value.equalsIgnoreCase("true"));
      case NUMBER -> Long.toString(Long.parseLong(value));
      case TEXT, LIST -> rule.equals(Rule.LEVEL) ? value.toLowerCase(Locale.ROOT) : value;
    };
  }

  /** Empty if it is not set and has no default. */
  public List<String> values(Setting setting) {
    var given = effective.get(setting);
    if (given != null) {
      return given.values();
    }
    return setting.defaultValue().isEmpty() ? List.of() : List.of(setting.defaultValue());
  }

  public Source source(Setting setting) {
    return effective.containsKey(setting) ? effective.get(setting).source() : Source.DEFAULT;
  }

  /** Whether it has its default value, wherever that comes from. */
  public boolean isDefault(Setting setting) {
    return String.join(",", values(setting)).equals(setting.defaultValue());
  }

  public Optional<String> find(Setting setting) {
    return values(setting).stream().findFirst();
  }

  /** No shell has expanded a tilde in a file. */
  public Optional<Path> findPath(Setting setting) {
    return find(setting)
        .map(
            text ->
                text.startsWith("~/")
                    ? Path.of(System.getProperty("user.home"), text.substring(2))
                    : Path.of(text));
  }

  public String text(Setting setting) {
    return values(setting).getFirst();
  }

  public long number(Setting setting) {
    return Long.parseLong(text(setting));
  }

  public int count(Setting setting) {
    return Math.toIntExact(number(setting));
  }

  public Duration seconds(Setting setting) {
    return Duration.ofSeconds(number(setting));
  }

  public boolean isOn(Setting setting) {
    return Boolean.parseBoolean(text(setting));
  }

  /** The names of MVP_NODE_ variables that mean nothing. */
  public List<String> unknownVariables() {
    return unknownVariables;
  }
}
