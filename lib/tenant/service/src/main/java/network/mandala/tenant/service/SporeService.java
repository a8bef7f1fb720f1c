package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.spore.Spore;
import network.mandala.registry.PushAccess;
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
    var name = Scope.checked(spore);
    var spec = new LinkedHashMap<>(request.spec());
    if (!request.files().isEmpty()) {
      var upload = SporeUpload.of(scope.project(), name, request.files(), uploadKey());
      spec.put("files", upload.entries());
      // Nothing would delete the Secret of a Spore that is refused.
      scope.manager().dryRun(scope.client(), Spore.class, scope.namespace(), name, spec);
      store(upload);
    }
    scope.manager().apply(scope.client(), Spore.class, scope.namespace(), name, spec);
    return get(spore);
  }

  /** Random, stable, and visible only to users who may push. */
  private String uploadKey() {
    return Optional.ofNullable(scope.resource(Secret.class, PushAccess.SECRET).get())
        .map(secret -> secret.getMetadata().getUid())
        .orElseThrow(scope::notReady);
  }

  private void store(SporeUpload upload) {
    try {
      scope.client().resource(upload.secret()).create();
    } catch (KubernetesClientException e) {
      // The name is derived from the files, so an existing Secret already holds them.
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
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
