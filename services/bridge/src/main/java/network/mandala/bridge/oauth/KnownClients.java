package network.mandala.bridge.oauth;

import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * What some clients publish in their metadata documents. Their site answers many data centers with
 * a bot check, and they do not register while the bridge offers to fetch documents.
 */
final class KnownClients {
  static final Map<String, Client> BY_ID =
      Map.of(
          "https://claude.ai/oauth/mcp-oauth-client-metadata",
          new Client("Claude", List.of(URI.create("https://claude.ai/api/mcp/auth_callback"))),
          "https://claude.ai/oauth/claude-code-client-metadata",
          new Client(
              "Claude Code",
              List.of(
                  URI.create("http://127.0.0.1/callback"),
                  URI.create("http://localhost/callback"))));

  private KnownClients() {}
}
