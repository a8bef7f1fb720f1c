package network.mandala.source.detect.node;

import java.util.Optional;
import java.util.regex.Pattern;

/** Servers of the Model Context Protocol that a program on the same machine has to start. */
final class StandardInput {
  private static final Pattern OVER_INPUT =
      Pattern.compile("StdioServerTransport|transportType:\\s*['\"]stdio");
  private static final Pattern OVER_HTTP =
      Pattern.compile("StreamableHTTP|SSEServerTransport|httpStream|createMcpHandler");

  private StandardInput() {}

  static Optional<String> note(Project project) {
    boolean only =
        project
                .json()
                .dependsOn("@modelcontextprotocol/sdk", "@modelcontextprotocol/server", "fastmcp")
            && SourceCode.contains(project, OVER_INPUT)
            && !SourceCode.contains(project, OVER_HTTP);
    return only
        ? Optional.of(
            "This MCP server speaks over standard input, which nobody reaches here. Let it speak over HTTP (StreamableHTTPServerTransport).")
        : Optional.empty();
  }
}
