package network.mandala.cli.agent;

import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.exec.HeldPod;
import network.mandala.cli.follow.Polling;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.archive.DataPods;
import network.mandala.tenant.service.archive.LeasedDataPods;
import network.mandala.terminal.Console;

/** Holds the pods of an export or an import for as long as the command needs them. */
record HeldDataPods(ProjectApi project, Console console, TimeoutOption timeout)
    implements DataPods {
  @Override
  public Shell volume(String agent) {
    return leased().volume(agent);
  }

  @Override
  public Shell database(String agent, Engine engine) {
    return leased().database(agent, engine);
  }

  private DataPods leased() {
    return new LeasedDataPods(
        project, new Polling(console).upTo(timeout.duration()), HeldPod::alsoAtExit);
  }
}
