package network.mandala.bridge.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import network.mandala.identity.PublicKey;
import network.mandala.runtime.http.Refusal;

/**
 * An authenticated request.
 *
 * @param variables of the path, by name; as on the wire, so still percent-encoded
 * @param search with its question mark, percent-encoded; empty if there is none
 * @param headers by lowercase name
 * @param body an empty object if there was none
 * @param token null unless a project's token stands for the signature
 * @param session null unless a browser's session does
 */
public record Call(
    PublicKey identity,
    Map<String, String> variables,
    String search,
    Map<String, String> headers,
    ObjectNode body,
    String remoteAddress,
    TokenCaller token,
    SessionCaller session) {
  /** The key that signed it, or signed the browser in. Refuses a project's token. */
  @Override
  public PublicKey identity() {
    if (identity == null) {
      throw Refusal.of(403, "A token cannot do this: use the key of an owner or admin");
    }
    return identity;
  }

  /** Who is named in logs: the key in hexadecimal, or the token's ID. */
  public String actor() {
    return token == null ? identity.hex() : token.actor();
  }

  /** A variable that the path of the route has. */
  public String variable(String name) {
    var value = variables.get(name);
    if (value == null) {
      throw new IllegalArgumentException("the path of this route has no :" + name);
    }
    return value;
  }
}
