package network.mandala.bridge.exec;

import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.service.exec.PodCommand;

/** Starts commands in pods. */
@FunctionalInterface
public interface CommandStarter {
  ExecSession start(PodCommand command);
}
