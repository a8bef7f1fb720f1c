package network.mandala.operator.images;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PublicImagesTest {
  private static final Path CHART = Path.of("../charts/mandala");

  /** The value is empty, and a template chooses between two tags. */
  private static final Pattern MONGO =
      Pattern.compile("(\\S+/mongo:)\\{\\{ if .*?}}([\\d.]+)\\{\\{ else }}([\\d.]+)");

  @Test
  void theTableHasExactlyTheImagesOfTheChart() throws IOException {
    var values = new YAMLMapper().readTree(CHART.resolve("values.yaml").toFile());
    var ofChart = new TreeSet<>(references(values.get("images")).toList());
    MONGO
        .matcher(Files.readString(CHART.resolve("templates/_mongo-image.tpl")))
        .results()
        .flatMap(tags -> Stream.of(tags.group(1) + tags.group(2), tags.group(1) + tags.group(3)))
        .forEach(ofChart::add);

    assertThat(PublicImage.loadAll().stream().flatMap(entry -> entry.images().stream()))
        .as("the images of public-images.yaml: read the Dockerfile of a new one, and list it there")
        .containsExactlyInAnyOrderElementsOf(ofChart);
  }

  private static Stream<String> references(JsonNode value) {
    return value.isContainerNode()
        ? value.valueStream().flatMap(PublicImagesTest::references)
        : Stream.of(value.asText()).filter(text -> text.contains(":"));
  }
}
