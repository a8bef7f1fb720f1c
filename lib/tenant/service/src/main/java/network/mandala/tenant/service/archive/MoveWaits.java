package network.mandala.tenant.service.archive;

import java.util.function.Supplier;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.progress.Progress;

/** How a client waits during a move. */
public interface MoveWaits {
  void until(Supplier<Progress> progress);

  /** Does beforehand what the load of a dump at the destination needs. */
  void prepareLoad(String agent, Engine engine);
}
