package network.mandala.cli.agent;

import java.time.Duration;
import java.util.List;
import network.mandala.agent.application.Applications;
import network.mandala.cli.follow.Polling;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.service.progress.ServiceProgress;
import network.mandala.terminal.Console;

/** Waits until the other services of an application have followed their main agent. */
record ServicesWaiter(ProjectApi project, Console console) {

  void awaitRollback(Agent main, Duration timeout) {
    // An older operator records no versions, and moves no service.
    if (main.getStatus().versions().isEmpty()) {
      return;
    }
    for (var listed :
        Applications.servicesOf(main.getMetadata().getName(), project.agents().list())) {
      var name = listed.getMetadata().getName();
      var labeled = console.labeled(name);
      var service =
          new Polling(labeled)
              .follow(
                  () -> project.agents().get(name),
                  found -> ServiceProgress.of(found, main),
                  timeout);
      if (ServiceProgress.isMoved(service, main)) {
        new AgentWaiter(project, labeled)
            .await(new AgentChange(service, List.of("/release"), List.of()), timeout);
      }
    }
  }
}
