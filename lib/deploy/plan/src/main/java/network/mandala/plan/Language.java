package network.mandala.plan;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What a program is written in, or what serves it. */
public enum Language {
  /** Also of Bun and Deno, which are packages of npm. */
  NODE("Node.js", "22", "18", "20", "22", "24", "25", "26"),
  /** The usual version is not the newest: most older packages are ready-made for it. */
  PYTHON("Python", "3.12", "3.9", "3.10", "3.11", "3.12", "3.13", "3.14", "3.15"),
  /** Go fetches the version that go.mod names by itself. */
  GO("Go", "1.26", "1.26"),
  RUST("Rust", "1.94", "1.94", "1.98", "1.100"),
  RUBY("Ruby", "3.4", "3.2", "3.3", "3.4", "4.0"),
  JAVA("Java", "21", "17", "21", "25"),
  PHP("PHP", "8.5", "8.5"),
  DOTNET(".NET", "10", "10"),
  /** Files that a web server shows as they are. */
  STATIC("Static site", ""),
  /** Whatever a Dockerfile makes. */
  DOCKER("Dockerfile", ""),
  /** Whatever a builder of Cloud Native Buildpacks makes. */
  BUILDPACKS("Buildpacks", "");

  private final String title;
  private final String usual;
  private final List<String> versions;

  Language(String title, String usual, String... versions) {
    this.title = title;
    this.usual = usual;
    this.versions = List.of(versions);
  }

  /** As a person calls it. */
  public String title() {
    return title;
  }

  /** As it is written in {@code spec.runtime}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The version for a program that names none; empty: it has no versions. */
  public String usualVersion() {
    return usual;
  }

  /** Those that there are images of, oldest first. */
  public List<String> versions() {
    return versions;
  }

  public static Optional<Language> parse(String word) {
    return Arrays.stream(values()).filter(language -> language.word().equals(word)).findAny();
  }
}
