package network.mandala.operator.agent.act;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.operator.agent.decide.AgentAction;
import network.mandala.operator.agent.decide.git.GitFetch;
import network.mandala.operator.build.BuildGrants;

/** Signs the registry grants of builds and Git fetches, and reads what their Jobs need. */
public record GrantIssuer(KubernetesClient client, BuildGrants grants) {

  Secret forBuild(AgentAction.IssueBuildGrant action, String namespace, Instant now) {
    return BuildGrants.withCopies(
        grants.secret(action.input(), action.projectUid(), now),
        action.input(),
        key -> loadSecret(namespace, key.name()).map(data -> data.get(key.key())));
  }

  /** The grant and the Job. */
  List<HasMetadata> forFetch(GitFetch fetch, Instant now) {
    var observed = fetch.observed();
    var job = fetch.input(loadVariableNames(observed.namespace(), observed.spec()));
    return List.of(
        grants.secret(job, observed.projectName(), observed.projectUid(), now),
        job.desired(observed.settings().images().builder(), observed.settings().build()));
  }

  private List<String> loadVariableNames(String namespace, AgentSpec spec) {
    return spec.envFrom().stream()
        .map(
            source ->
                source.secretRef() != null
                    ? loadSecret(namespace, source.secretRef().name())
                    : loadConfigMap(namespace, source.configMapRef().name()))
        .flatMap(Optional::stream)
        .flatMap(data -> data.keySet().stream())
        .toList();
  }

  private Optional<Map<String, String>> loadSecret(String namespace, String name) {
    return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get())
        .map(Secret::getData);
  }

  private Optional<Map<String, String>> loadConfigMap(String namespace, String name) {
    return Optional.ofNullable(client.configMaps().inNamespace(namespace).withName(name).get())
        .map(ConfigMap::getData);
  }
}
