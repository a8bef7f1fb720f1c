package network.mandala.tenant.service;

import network.mandala.agent.application.Pairing;
import network.mandala.crds.agent.Agent;
import network.mandala.pricing.Quote;
import network.mandala.tenant.api.view.EstimateChange;
import network.mandala.tenant.service.application.ApplicationRollback;

/** Quotes an agent together with the services that follow its rollback. */
record RollbackEstimate(Estimates estimates, ApplicationRollback rollback) {
  EstimateChange of(ApplicationRollback.Goal goal) {
    var main = rollback.agent();
    var before = atRelease(main, main.getSpec().release());
    var after = atRelease(main, goal.release());
    for (var service : rollback.services()) {
      before = before.plus(now(service));
      after =
          after.plus(
              at(
                  service,
                  goal.release() == null ? new Pairing.Free() : rollback.pairing(service, goal)));
    }
    return new EstimateChange(before.estimate(), after.estimate());
  }

  private Quote now(Agent service) {
    var main = rollback.agent();
    boolean isStopped =
        main.getSpec().release() != null
            && service.getSpec().release() == null
            && Pairing.of(service, main) instanceof Pairing.Absent;
    return isStopped ? estimates.stopped(service) : atRelease(service, service.getSpec().release());
  }

  private Quote at(Agent service, Pairing pairing) {
    return switch (pairing) {
      case Pairing.Together(var release) -> atRelease(service, release);
      case Pairing.Unknown _ -> atRelease(service, service.getSpec().release());
      case Pairing.Free _ -> atRelease(service, null);
      case Pairing.Absent _ -> estimates.stopped(service);
    };
  }

  private Quote atRelease(Agent agent, String release) {
    return estimates
        .atRelease(agent, release)
        .orElseThrow(() -> Estimates.unreadableRelease(agent.getMetadata().getName()));
  }
}
