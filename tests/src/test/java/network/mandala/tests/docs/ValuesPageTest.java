package network.mandala.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** The reference of chart values comes from values.yaml; {@code -Ddocs.write} rewrites it. */
class ValuesPageTest {

  private static final Path VALUES = Path.of("../charts/mandala/values.yaml");
  private static final Path PAGE = Path.of("../docs/reference/values.md");
  private static final int LONGEST_DEFAULT = 200;
  private static final String INTRODUCTION =
      """
    <!-- Generated from values.yaml: mvn -pl tests test -Dtest=ValuesPageTest -Ddocs.write -->
    # Chart values

    %s

    Defaults are in parentheses, unless empty. The [schema](../../charts/mandala/values.schema.json) has types and ranges.

    """;

  /** By dotted path; the comment at the top of the file has the empty path. */
  private final Map<String, String> comments = new HashMap<>();

  private final StringBuilder page = new StringBuilder();

  @Test
  void thePageHasEveryValueWithItsDefaultAndComment() throws IOException {
    readComments();
    var values = new YAMLMapper().readTree(VALUES.toFile());

    page.append(INTRODUCTION.formatted(comments.get("")));
    values
        .propertyStream()
        .filter(it -> !it.getValue().isObject())
        .forEach(it -> list(it.getKey(), it.getValue(), new ArrayList<>()));
    values
        .propertyStream()
        .filter(it -> it.getValue().isObject())
        .forEach(it -> section(it.getKey(), it.getValue()));

    if (System.getProperty("docs.write") != null) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).hasContent(page.toString());
  }

  private void readComments() throws IOException {
    var path = new ArrayList<String>();
    var comment = new StringJoiner(" ");
    for (var line : Files.readAllLines(VALUES)) {
      var text = line.stripLeading();
      if (text.startsWith("#")) {
        comment.add(text.substring(1).strip());
        continue;
      }
      path.subList((line.length() - text.length()) / 2, path.size()).clear();
      path.add(text.split(":", 2)[0]);
      if (comment.length() > 0) {
        comments.put(String.join(".", path), comment.toString());
      }
      comment = new StringJoiner(" ");
    }
  }

  private void section(String name, JsonNode values) {
    page.append("\n## %s\n\n".formatted(name));
    if (comments.containsKey(name)) {
      page.append(comments.get(name)).append("\n\n");
    }
    var uncommented = new ArrayList<String>();
    values.forEachEntry((key, value) -> list(name + "." + key, value, uncommented));
    if (!uncommented.isEmpty()) {
      page.append("- %s\n".formatted(String.join(", ", uncommented)));
    }
  }

  private void list(String path, JsonNode value, List<String> uncommented) {
    boolean group = comments.keySet().stream().anyMatch(key -> key.startsWith(path + "."));
    var entry = "`" + path + "`" + (group ? "" : defaultOf(value));
    if (comments.containsKey(path)) {
      page.append("- %s: %s\n".formatted(entry, comments.get(path)));
    } else if (!group) {
      uncommented.add(entry);
    }
    if (group) {
      value.forEachEntry((key, child) -> list(path + "." + key, child, uncommented));
    }
  }

  private static String defaultOf(JsonNode value) {
    var text = value.isEmpty() ? value.asText() : value.toString();
    if (text.length() > LONGEST_DEFAULT) {
      return " (see [values.yaml](../../charts/mandala/values.yaml))";
    }
    return text.isEmpty() ? "" : " (`" + text + "`)";
  }
}
