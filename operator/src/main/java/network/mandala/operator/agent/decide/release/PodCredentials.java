package network.mandala.operator.agent.decide.release;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.reference.SecretKey;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.database.DatabaseStatefulSet;
import network.mandala.operator.reconcile.Hashes;

/**
 * The credentials that a release's pods get. They are not part of the release: whichever one serves
 * restarts with those in force, and no release command runs for it. Pure.
 *
 * <p>A password must change at once, whereas a release may wait or fail.
 *
 * @param secrets replace the release's own secret variables
 * @param passwords changes whenever a database that it uses has started with a new password
 */
public record PodCredentials(Map<String, SecretKey> secrets, String passwords) {

  /**
   * @param successorIsNear a newer release is being built or migrated. It brings the new secrets,
   *     which may suit only its own code.
   */
  public static PodCredentials of(Observed observed, Target target, boolean successorIsNear) {
    return new PodCredentials(
        secrets(observed, target, successorIsNear), passwords(observed, target.content()));
  }

  /** The names of the Secrets that a release takes from other agents. */
  public static Set<String> foreignSecrets(String agent, ReleaseContent content) {
    var own =
        Stream.of(DatabaseEngine.values())
            .map(engine -> DatabaseInput.name(agent, engine))
            .toList();
    return content.connectionsOrNone().secrets().values().stream()
        .map(SecretKey::name)
        .filter(name -> !own.contains(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Map<String, SecretKey> secrets(
      Observed observed, Target target, boolean successorIsNear) {
    var current = observed.spec().secretEnv();
    var content = target.content();
    if (content.secretEnv().entrySet().containsAll(current.entrySet())
        || (successorIsNear && !hasReplacedSecrets(observed.deployment(), target))
        || hasFailed(observed, content.withSecrets(current))) {
      return Map.of();
    }
    return current;
  }

  /** Such pods never go back to the release's own values, which may have been revoked. */
  private static boolean hasReplacedSecrets(Deployment deployment, Target target) {
    if (deployment == null || !LiveDeployment.podsOf(deployment).equals(target.podsId())) {
      return false;
    }
    var own = target.content().secretEnv();
    return deployment.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
        .filter(
            variable -> AgentSecrets.isReference(variable) && own.containsKey(variable.getName()))
        .anyMatch(
            variable ->
                !own.get(variable.getName())
                    .name()
                    .equals(variable.getValueFrom().getSecretKeyRef().getName()));
  }

  /**
   * The new values were all that a failed release changed, so the old ones are what still works.
   */
  private static boolean hasFailed(Observed observed, ReleaseContent content) {
    return Releases.find(observed.status().releases(), ReleaseIds.of(observed, content))
        .filter(release -> release.state() == ReleaseState.FAILED)
        .isPresent();
  }

  private static String passwords(Observed observed, ReleaseContent content) {
    var live = livePasswords(observed.deployment());
    var versions = new TreeMap<String, String>();
    for (var use : content.databases()) {
      var name = use.name(observed.name());
      var server =
          observed.servers().stream()
              .filter(own -> own.getMetadata().getName().equals(name))
              .findFirst();
      // Earlier releases of the operator made a release for each rotation, whose pods need no
      // restart.
      versions.put(
          name,
          version(
              server,
              live.get(name),
              rotation -> rotation.equals(use.rotation()) ? "" : Hashes.hex(rotation, 8)));
    }
    for (var name : foreignSecrets(observed.name(), content)) {
      var server = Optional.ofNullable(observed.siblings().servers().get(name));
      // An agent that is deleted and created again has a new password, and no rotation.
      var uid = server.map(found -> found.getMetadata().getUid()).orElse("");
      versions.put(
          name, version(server, live.get(name), rotation -> Hashes.hex(uid + rotation, 8)));
    }
    return versions.entrySet().stream()
        .filter(version -> !version.getValue().isEmpty())
        .map(version -> version.getKey() + "=" + version.getValue())
        .collect(Collectors.joining(","));
  }

  /** Pods that restart before their server is back would crash, and then wait for their backoff. */
  private static String version(
      Optional<StatefulSet> server, String live, UnaryOperator<String> ofRotation) {
    return server
        .filter(DatabaseStatefulSet::isRolledOut)
        .map(DatabaseStatefulSet::rotationOf)
        .map(ofRotation)
        .orElse(Objects.requireNonNullElse(live, ""));
  }

  private static Map<String, String> livePasswords(Deployment deployment) {
    return Stream.ofNullable(deployment)
        .flatMap(live -> Stream.ofNullable(live.getSpec().getTemplate().getMetadata()))
        .flatMap(pod -> Stream.ofNullable(pod.getAnnotations()))
        .flatMap(
            annotations ->
                Stream.of(annotations.getOrDefault(ObjectAnnotations.PASSWORDS, "").split(",")))
        .map(version -> version.split("=", 2))
        .filter(parts -> parts.length == 2)
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, _) -> first));
  }
}
