package network.mandala.bridge.project;

import java.util.Map;
import java.util.Set;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/** The identity keys that the provider does not serve, in lowercase hexadecimal. */
public record RefusedKeys(Set<String> keys) {
  /** Refuses with 403. */
  public void requireAllowed(String actor) {
    if (keys.contains(actor)) {
      throw new Refusal(
          Reply.json(
              403,
              Map.of(
                  "error",
                  "The key %s is blocked by the provider. Contact the provider.".formatted(actor),
                  "code",
                  "KEY_BLOCKED")));
    }
  }
}
