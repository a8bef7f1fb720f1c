package network.mandala.runtime.http;

import java.util.Map;
import java.util.function.Function;

/** Picks a handler by path. A path that ends in a slash matches everything below it. */
public record PathRouter(Map<String, Function<IncomingRequest, Reply>> handlers)
    implements Function<IncomingRequest, Reply> {
  @Override
  public Reply apply(IncomingRequest request) {
    for (var route : handlers.entrySet()) {
      var path = route.getKey();
      if (path.endsWith("/") ? request.path().startsWith(path) : request.path().equals(path)) {
        return route.getValue().apply(request);
      }
    }
    return Reply.text(404, "not found\n");
  }
}
