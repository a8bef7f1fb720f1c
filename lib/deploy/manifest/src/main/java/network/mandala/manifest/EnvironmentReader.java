package network.mandala.manifest;

import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mandala.crds.format.Formats;
import network.mandala.crds.reference.SecretKey;

/** The environment of a service. Values are opaque: no word of them is in a problem. */
final class EnvironmentReader {
  static final String NAME = "[A-Za-z_][A-Za-z0-9_]*";
  static final int LONGEST_NAME = 200;
  private static final int LONGEST_VALUE = 32768;
  private static final int MOST = 200;
  private static final int LONGEST_OBJECT_NAME = 253;

  private final Problems problems;

  EnvironmentReader(Problems problems) {
    this.problems = problems;
  }

  Environment read(Section section) {
    var texts = new TreeMap<String, String>();
    var references = new TreeMap<String, SecretKey>();
    var secrets = new TreeSet<String>();
    section.textsOrSections(
        "env",
        (name, value) -> {
          check(JsonPath.field(section.path("env"), name), name, value);
          texts.put(name, value);
        },
        (name, value) -> {
          checkName(value.path(), name);
          reference(name, value)
              .ifPresentOrElse(key -> references.put(name, key), () -> secrets.add(name));
          value.refuseTheRest();
        });
    var environment = new Environment(texts, references, secrets);
    checkCount(section, environment);
    return environment;
  }

  /**
   * {@code {"secret": true}}: whoever deploys it gives the value, and this is empty. {@code
   * {"secret": {"name": "a", "key": "b"}}}: it is in a Secret; the key is the variable's name by
   * default.
   */
  private static Optional<SecretKey> reference(String name, Section value) {
    if (!value.isObject("secret")) {
      if (!value.isFlag("secret") || !value.flag("secret").orElse(false)) {
        // Not what is there: it may be the value itself.
        value.problem("secret", "must be true, or an object with the name of a Secret");
      }
      return Optional.empty();
    }
    return value
        .section("secret")
        .map(
            secret -> {
              if (!secret.has("name")) {
                secret.problem("name", "is missing: the name of a Secret");
              }
              var object =
                  secret.text(
                      "name", Formats.OBJECT_NAME, LONGEST_OBJECT_NAME, "the name of a Secret");
              var key =
                  secret.text("key", "[-._a-zA-Z0-9]+", LONGEST_OBJECT_NAME, "a key of the Secret");
              secret.refuseTheRest();
              return new SecretKey(object.orElse(""), key.orElse(name));
            });
  }

  /** Of what a service has in the end. */
  void checkCount(Section section, Environment environment) {
    int count = environment.names().size();
    if (count > MOST) {
      section.problem("env", "has %d variables; at most %d", count, MOST);
    }
  }

  private void checkName(String path, String name) {
    if (!name.matches(NAME) || name.length() > LONGEST_NAME) {
      problems.add(
          path,
          "the name of a variable has at most %d letters, digits and _ and does not begin with a digit",
          LONGEST_NAME);
    } else if (name.equals("PORT") || name.startsWith("MANDALA_")) {
      problems.note(path, "is set by the installation, whose value takes precedence");
    }
  }

  private void check(String path, String name, String value) {
    checkName(path, name);
    if (value.length() > LONGEST_VALUE) {
      problems.add(path, "its value has %d characters; at most %d", value.length(), LONGEST_VALUE);
    }
    if (value.indexOf('\0') >= 0) {
      problems.add(path, "its value has a NUL character, which no environment can hold");
    }
  }
}
