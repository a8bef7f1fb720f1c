package network.mandala.crds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The list is what javap prints for the released classes, with shorter names. It only grows. */
class PublicTypesTest {
  private static final Path RELEASED = Path.of("src/test/resources/released/public-types.txt");

  @Test
  void everyReleasedTypeKeepsItsMembers() throws IOException {
    var types = Files.readString(RELEASED).split("\n(?=\\S)");

    var names = Stream.of(types).map(type -> type.lines().findFirst().orElseThrow()).toList();

    var described = describe(names);

    assertThat(described).hasSizeGreaterThan(1).hasSameSizeAs(types);
    for (int i = 0; i < types.length; i++) {
      var now = described.get(i).lines().toList();
      assertThat(now).as(names.get(i)).anyMatch(line -> line.startsWith("public "));
      assertThat(types[i].lines().skip(1)).as(names.get(i)).isSubsetOf(now);
    }
  }

  /** It calls javap once for all types, because each call opens the JDK and the class path. */
  private static List<String> describe(List<String> types) {
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    var files =
        types.stream()
            .map(
                type -> "target/classes/network/mandala/crds/" + type.replace('.', '/') + ".class");
    var arguments = Stream.concat(Stream.of("-protected"), files).toArray(String[]::new);
    ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments);
    assertThat(text.toString().lines().filter(line -> line.startsWith("Error"))).isEmpty();
    return List.of(
        text.toString()
            .replaceAll("java\\.(lang|util)\\.|network\\.mandala\\.crds\\.|final ", "")
            .split("(?m)(?<=^}\n)"));
  }
}
