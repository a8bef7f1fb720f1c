package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import java.util.List;
import network.mandala.crds.runner.Runner;
import network.mandala.tenant.api.Runners;
import network.mandala.tenant.api.request.RequestedRunner;

/** Reads and writes Runners. */
record RunnerService(Scope scope) implements Runners {
  @Override
  public List<Runner> list() {
    return scope.list(Runner.class);
  }

  @Override
  public Runner get(String runner) {
    return scope.get(Runner.class, "runner", runner);
  }

  @Override
  public Runner apply(String runner, RequestedRunner request) {
    scope.requireReady();
    scope
        .manager()
        .apply(
            scope.client(), Runner.class, scope.namespace(), Scope.checked(runner), request.spec());
    return get(runner);
  }

  @Override
  public void delete(String runner) {
    scope
        .client()
        .resource(get(runner))
        .withPropagationPolicy(DeletionPropagation.FOREGROUND)
        .delete();
  }
}
