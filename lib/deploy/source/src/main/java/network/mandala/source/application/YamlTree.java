package network.mandala.source.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.source.SourceFiles;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** YAML with anchors and merge keys resolved, and each scalar as it was written. */
final class YamlTree {
  private static final int MOST_VALUES = 100_000;
  private static final int DEEPEST = 50;

  private final String path;
  private int values;

  private YamlTree(String path) {
    this.path = path;
  }

  static JsonNode read(SourceFiles files, String path) {
    var text =
        files
            .text(path)
            .orElseThrow(
                () ->
                    Application.refusal(
                        "%s is missing, is not text, or has more than 1 MiB.", path));
    try {
      return new Compose(LoadSettings.builder().setMaxAliasesForCollections(MOST_VALUES).build())
          .composeString(text)
          .map(top -> new YamlTree(path).convert(top, 0))
          .orElse(NullNode.getInstance());
    } catch (MarkedYamlEngineException e) {
      throw Application.refusal(
          "%s, line %d: %s. Correct it, or set {FROM} to none.",
          path, e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1), e.getProblem());
    } catch (YamlEngineException | StackOverflowError _) {
      throw Application.refusal(
          "%s cannot be read as YAML. Correct it, or set {FROM} to none.", path);
    }
  }

  private JsonNode convert(Node node, int depth) {
    if (++values > MOST_VALUES || depth > DEEPEST) {
      throw Application.refusal(
          "%s expands to more than %d values or %d levels, which is the limit.",
          path, MOST_VALUES, DEEPEST);
    }
    return switch (node) {
      case ScalarNode scalar when !(scalar.isPlain() && scalar.getValue().matches("~|null|")) ->
          TextNode.valueOf(scalar.getValue());
      case SequenceNode list ->
          Json.array()
              .addAll(list.getValue().stream().map(entry -> convert(entry, depth + 1)).toList());
      case MappingNode mapping -> convert(mapping, depth + 1);
      default -> NullNode.getInstance();
    };
  }

  private JsonNode convert(MappingNode mapping, int depth) {
    var object = Json.object();
    for (var entry : mapping.getValue()) {
      var key = convert(entry.getKeyNode(), depth).asText();
      var value = convert(entry.getValueNode(), depth);
      if (key.equals("<<")) {
        entries(value).forEach(merged -> merged.forEachEntry(object::putIfAbsent));
      } else {
        object.set(key, value);
      }
    }
    return object;
  }

  /** A list, or one value in its place. */
  static List<JsonNode> entries(JsonNode node) {
    return node.isArray()
        ? node.valueStream().toList()
        : node.isMissingNode() || node.isNull() ? List.of() : List.of(node);
  }
}
