package network.mandala.tests.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The Markdown files of the repository, split into prose and code blocks. */
final class Manual {

  static final Path ROOT = Path.of("..");

  private static final Set<String> IGNORED = Set.of(".git", "target", "node_modules");
  private static final String BLOCK = "(?ms)^ *```(.*?)^ *```$";
  private static final List<Path> FILES = walk(ROOT).toList();

  private Manual() {}

  static Stream<Snippet> files(String pathRegex) {
    return FILES.stream()
        .filter(file -> ROOT.relativize(file).toString().matches(pathRegex))
        .map(Manual::read);
  }

  static Stream<Snippet> pages() {
    return files(".*\\.md");
  }

  static Snippet prose(Snippet page) {
    return page.replace(BLOCK, "");
  }

  static Stream<Snippet> inlineCode() {
    return pages().flatMap(page -> prose(page).find("`([^`]+)`"));
  }

  /** The first line of each is its language. */
  static Stream<Snippet> blocks() {
    return pages().flatMap(page -> page.find(BLOCK));
  }

  static Stream<Snippet> blocks(String language) {
    return blocks()
        .filter(block -> block.text().startsWith(language + "\n"))
        .map(
            block ->
                new Snippet(
                    block.file(),
                    block.text().substring(language.length() + 1).stripTrailing().stripIndent()));
  }

  static Snippet read(Path file) {
    try {
      return new Snippet(file, Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<Path> walk(Path path) {
    if (!Files.isDirectory(path)) {
      return Stream.of(path);
    }
    try (var entries = Files.list(path)) {
      return entries
          .filter(entry -> !IGNORED.contains(entry.getFileName().toString()))
          .sorted()
          .toList()
          .stream()
          .flatMap(Manual::walk);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
