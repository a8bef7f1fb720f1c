package network.mandala.admin.backup;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.runtime.config.KeyHistory;
import network.mandala.tenant.kubeconfig.LedgerAccess;

/**
 * The keys by which others know an installation, in Base64, by purpose. Its other keys only protect
 * credentials that are issued again.
 */
record IdentityKeys(KubernetesClient client, String namespace) {
  private static final String KEY = "key";

  /** The keys from before rotations are saved under their purpose with this suffix. */
  private static final String HISTORY_SUFFIX = "-" + KeyHistory.FIELD;

  private static final Map<String, String> ENABLED_BY =
      Map.of(
          "installation",
          "ledger.enabled",
          "gateway",
          "gateway.enabled",
          "network",
          "network.enabled");

  Map<String, String> read() {
    var keys = new TreeMap<String, String>();
    secrets()
        .forEach(
            (purpose, secret) -> {
              keys.put(purpose, secret.getData().get(KEY));
              Optional.ofNullable(secret.getData().get(KeyHistory.FIELD))
                  .ifPresent(history -> keys.put(purpose + HISTORY_SUFFIX, history));
            });
    return keys;
  }

  /** Why the saved keys cannot be put in place. */
  List<String> obstacles(Map<String, String> saved) {
    var secrets = secrets();
    var obstacles = new ArrayList<String>();
    saved.forEach(
        (name, key) -> {
          var purpose = purposeOf(name);
          var secret = secrets.get(purpose);
          if (secret == null) {
            obstacles.add(
                "the backup has a %s key, and this installation has none: install with %s=true"
                    .formatted(purpose, ENABLED_BY.getOrDefault(purpose, purpose)));
          } else if (!key.equals(secret.getData().get(fieldOf(name)))
              && !secret
                  .getMetadata()
                  .getAnnotations()
                  .containsKey(ObjectAnnotations.OVERRIDE_VALUE)) {
            obstacles.add(
                "your own Secret %s has another key than the backup: copy \"%s\" from %s into it, as %s"
                    .formatted(
                        secret.getMetadata().getName(), name, BackupFolder.KEYS, fieldOf(name)));
          }
        });
    return obstacles.stream().distinct().toList();
  }

  void write(Map<String, String> saved) {
    secrets()
        .forEach(
            (purpose, secret) -> {
              var before = Map.copyOf(secret.getData());
              saved.keySet().stream()
                  .filter(name -> purposeOf(name).equals(purpose))
                  .forEach(name -> secret.getData().put(fieldOf(name), saved.get(name)));
              if (!before.equals(secret.getData())) {
                client.resource(secret).update();
              }
            });
  }

  private static String purposeOf(String name) {
    return name.replace(HISTORY_SUFFIX, "");
  }

  private static String fieldOf(String name) {
    return name.endsWith(HISTORY_SUFFIX) ? KeyHistory.FIELD : KEY;
  }

  private Map<String, Secret> secrets() {
    var names = new TreeMap<String, Optional<String>>();
    names.put("installation", LedgerAccess.nodeKeySecret(client, namespace));
    names.put("jobs", mounted("mandala-operator", "receipt-key"));
    names.put("gateway", mounted("mandala-gateway", "key"));
    names.put("network", mounted("mandala-market", "key"));
    var secrets = new TreeMap<String, Secret>();
    names.forEach(
        (purpose, name) ->
            name.map(found -> client.secrets().inNamespace(namespace).withName(found).get())
                .ifPresent(secret -> secrets.put(purpose, secret)));
    return secrets;
  }

  private Optional<String> mounted(String deployment, String volumeName) {
    return Stream.ofNullable(
            client.apps().deployments().inNamespace(namespace).withName(deployment).get())
        .flatMap(found -> found.getSpec().getTemplate().getSpec().getVolumes().stream())
        .filter(volume -> volume.getName().equals(volumeName))
        .map(volume -> volume.getSecret().getSecretName())
        .findFirst();
  }
}
