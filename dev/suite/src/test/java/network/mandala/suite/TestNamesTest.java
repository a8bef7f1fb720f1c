package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Surefire runs classes named Test while the programs of a new machine still arrive. */
class TestNamesTest {
  private static final Predicate<String> STARTS_A_SERVER =
      Pattern.compile("static final (?:ApiServer|MySqlServer|LocalRegistry)\\b").asPredicate();

  @Test
  void whatStartsAServerIsNamedIT() throws IOException {
    try (var modules = Files.walk(Path.of("../..").toRealPath(), 3)) {
      assertThat(modules.flatMap(TestNamesTest::unitTests).filter(TestNamesTest::startsAServer))
          .as("rename these from ...Test to ...IT")
          .isEmpty();
    }
  }

  private static Stream<Path> unitTests(Path module) {
    var tests = module.resolve("src/test/java");
    if (!Files.isDirectory(tests)) {
      return Stream.empty();
    }
    try (var files = Files.walk(tests)) {
      return files.filter(file -> file.toString().endsWith("Test.java")).toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean startsAServer(Path test) {
    try {
      return STARTS_A_SERVER.test(Files.readString(test));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
