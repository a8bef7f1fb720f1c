package network.mandala.cli.mcp;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.modelcontextprotocol.server.McpServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.crds.testing.Compatibility;
import network.mandala.http.Json;
import network.mandala.tenant.mcp.Assistant;
import network.mandala.tenant.mcp.Toolset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasedToolsTest {
  @ParameterizedTest
  @ValueSource(strings = {"aafff766", "d252304c", "b3620170"})
  void everyToolTakesTheArgumentsThatItTook(String release) throws IOException {
    var file = new File("src/test/resources/compatibility/mcp-tools-" + release + ".yaml");
    var byDefault =
        argumentsByName(
            McpCommand.tools(
                Toolset.ALL, new FolderTools(null), new Assistant(null, false, Duration.ZERO)));
    var withAllowDestroy =
        argumentsByName(
            McpCommand.tools(
                Toolset.ALL, new FolderTools(null), new Assistant(null, true, Duration.ZERO)));

    var released = new YAMLMapper().readTree(file).properties();

    assertThat(released).isNotEmpty();
    for (var tool : released) {
      var offered =
          tool.getValue().get("needsAllowDestroy").asBoolean() ? withAllowDestroy : byDefault;
      var arguments = (ObjectNode) tool.getValue().get("arguments");
      assertThat(offered.keySet()).contains(tool.getKey());
      assertThat(Compatibility.breaks(arguments, offered.get(tool.getKey())))
          .as(tool.getKey())
          .isEmpty();
    }
  }

  private static Map<String, ObjectNode> argumentsByName(List<SyncToolSpecification> tools) {
    return tools.stream()
        .map(SyncToolSpecification::tool)
        .collect(toMap(Tool::name, tool -> Json.PLAIN.valueToTree(tool.inputSchema())));
  }
}
