package network.mandala.bridge.route;

import java.util.Map;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Reply;

/** Handles a public, unsigned request. */
@FunctionalInterface
public interface OpenHandler {
  /**
   * @param variables of the path, by name
   */
  Reply answer(IncomingRequest request, Map<String, String> variables);
}
