package network.mandala.crds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;

/** The list is what javap prints for the released classes, with shorter names. It only grows. */
class PublicTypesTest {
  private static final Path RELEASED = Path.of("src/test/resources/released/public-types.txt");

  @Test
  void everyReleasedTypeKeepsItsMembers() throws IOException {
    var types = Files.readString(RELEASED).split("\n(?=\\S)");

    assertThat(types)
        .hasSizeGreaterThan(1)
        .allSatisfy(
            type -> {
              var name = type.lines().findFirst().orElseThrow();
              var now = describe(name);
              assertThat(now).as(name).anyMatch(line -> line.startsWith("public "));
              assertThat(type.lines().skip(1)).as(name).isSubsetOf(now);
            });
  }

  private static List<String> describe(String type) {
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    var file = "target/classes/network/mandala/crds/" + type.replace('.', '/') + ".class";
    ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-protected", file);
    return text.toString()
        .replaceAll("java\\.(lang|util)\\.|network\\.mandala\\.crds\\.|final ", "")
        .lines()
        .toList();
  }
}
