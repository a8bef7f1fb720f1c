package network.mandala.cli.quote;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.project.Namespaces;
import network.mandala.terminal.Failure;

/** The Agents in the text of a YAML or JSON file, which may have several documents and kinds. */
final class AgentFile {

  private static final ObjectMapper YAML =
      YAMLMapper.builder(
              YAMLFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build())
          // For kubectl, NO and yes are no texts.
          .disable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS)
          .build();
  private static final String API = "mandala.network/";

  private AgentFile() {}

  /**
   * @param source how to call it in messages
   * @throws Failure with what is wrong; also when there is no Agent in it
   */
  static List<QuotedAgent> read(String text, String source) {
    var agents = new ArrayList<QuotedAgent>();
    for (var document : documents(text, source)) {
      collect(document, source, agents);
    }
    if (agents.isEmpty()) {
      throw new Failure(
          source + " has no Agent: a quote needs a resource with kind Agent and a spec");
    }
    return List.copyOf(agents);
  }

  private static List<JsonNode> documents(String text, String source) {
    try (var values = YAML.readerFor(JsonNode.class).<JsonNode>readValues(text)) {
      return values.readAll();
    } catch (JsonProcessingException e) {
      throw new Failure(source + " is not YAML" + YamlFault.of(e), e);
    } catch (IOException e) {
      throw new Failure(source + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static void collect(JsonNode document, String source, List<QuotedAgent> into) {
    if (document.path("kind").asText().equals("List")) {
      document.path("items").forEach(item -> collect(item, source, into));
      return;
    }
    if (!document.path("kind").asText().equals("Agent")
        || !document.path("apiVersion").asText().startsWith(API)) {
      return;
    }
    var name = document.path("metadata").path("name").asText();
    if (name.isEmpty()) {
      throw new Failure(source + " has an Agent without metadata.name");
    }
    if (!document.path("spec").isObject()) {
      throw new Failure(source + ": agent " + name + " has no spec");
    }
    var namespace = document.path("metadata").path("namespace").asText();
    into.add(
        new QuotedAgent(
            Namespaces.projectOf(namespace).orElse(""),
            name,
            withWholeNumbers(document.path("spec"))));
  }

  /** As kubectl sends them: 1e9 and 2.0 are integers. */
  private static JsonNode withWholeNumbers(JsonNode value) {
    value.properties().forEach(field -> field.setValue(withWholeNumbers(field.getValue())));
    return value.isDouble() && value.canConvertToExactIntegral() && value.canConvertToLong()
        ? LongNode.valueOf(value.longValue())
        : value;
  }
}
