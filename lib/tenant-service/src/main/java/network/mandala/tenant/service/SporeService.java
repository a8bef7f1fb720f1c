package network.mandala.tenant.service;

import java.util.List;
import java.util.Map;
import network.mandala.crds.spore.Spore;
import network.mandala.tenant.api.Spores;
import network.mandala.tenant.api.request.RequestedSpore;

/** Reads and writes Spores. */
record SporeService(Scope scope) implements Spores {
  @Override
  public List<Spore> list() {
    return scope.list(Spore.class);
  }

  @Override
  public Spore get(String spore) {
    return scope.get(Spore.class, "spore", spore);
  }

  @Override
  public Spore run(String spore, RequestedSpore request) {
    scope
        .manager()
        .apply(
            scope.client(), Spore.class, scope.namespace(), Scope.checked(spore), request.spec());
    return get(spore);
  }

  @Override
  public Spore promote(String spore, String digest, boolean allowOlder) {
    return scope
        .manager()
        .merge(scope.client().resource(get(spore)), RequestedSpore.otherBundle(digest, allowOlder));
  }

  @Override
  public Spore rollback(String spore, String digest) {
    return promote(spore, SporeRollback.target(get(spore), digest), true);
  }

  @Override
  public Spore stop(String spore) {
    return scope.mergeSpec(get(spore), Map.of("suspend", true));
  }

  @Override
  public void delete(String spore) {
    scope.client().resource(get(spore)).delete();
  }
}
