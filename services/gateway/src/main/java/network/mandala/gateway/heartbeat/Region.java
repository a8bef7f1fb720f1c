package network.mandala.gateway.heartbeat;

import java.util.List;
import java.util.Optional;
import network.mandala.gateway.pool.ServedModel;

/** The one region that a descriptor has room for. Pure. */
final class Region {
  private Region() {}

  /** The gateway's own, or else the one on which the Runners that name one agree. */
  static Optional<String> of(String configured, List<ServedModel> models) {
    if (!configured.isEmpty()) {
      return Optional.of(configured);
    }
    var named =
        models.stream().map(ServedModel::region).filter(it -> !it.isEmpty()).distinct().toList();
    return named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
  }
}
