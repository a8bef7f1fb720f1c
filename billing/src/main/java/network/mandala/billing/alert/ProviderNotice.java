package network.mandala.billing.alert;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import network.mandala.identity.CanonicalJson;

/**
 * Tells the provider of the alerts of one rule that began to fire, or were resolved.
 *
 * @param node the installation's display name
 * @param state critical, warning or resolved
 * @param lines one for each alert
 */
record ProviderNotice(
    String id, String node, String rule, String state, List<String> lines, Instant at) {
  static final String RESOLVED = "resolved";

  String subject() {
    return "[%s] %s at %s".formatted(state.toUpperCase(Locale.ROOT), rule, node);
  }

  String text() {
    return String.join("\n", lines) + "\n";
  }

  /** Chat services show the member {@code text}. */
  byte[] json() {
    var body = JsonNodeFactory.instance.objectNode();
    body.put("type", "mandala.provider-alert.v1");
    body.put("id", id);
    body.put("node", node);
    body.put("alert", rule);
    body.put("state", state);
    body.put("at", at.toString());
    body.put("text", subject() + "\n" + text());
    return CanonicalJson.bytes(body.toString());
  }
}
