package network.mandala.operator.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.agent.SecretLabels;
import network.mandala.crds.agent.Storage;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.workload.AgentVolume;
import org.junit.jupiter.api.Test;

/** The reference page is made of the comments of the actions; {@code -Ddocs.write} rewrites it. */
class ReconcilePageTest {
  private static final String SOURCE =
      "src/main/java/network/mandala/operator/agent/decide/AgentAction.java";
  private static final Path PAGE = Path.of("../docs/reference/reconcile.md");
  private static final Pattern ACTION =
      Pattern.compile("/\\*\\*([^/]*?)\\*/\\s*record (\\w+)\\([^{]*implements (\\w+)");

  private static final String TEMPLATE =
      """
      <!-- Generated from AgentAction.java: mvn -pl operator test -Dtest=ReconcilePageTest -Ddocs.write -->
      # What the reconcile of an agent writes

      The operator first observes an agent, then decides on a list of [actions](../../operator/%s), and then carries them out.
      This page lists every action in that order. Most reconciles need only a few, and one that finds nothing changed writes nothing.
      The operator may stop after any write, and the next reconcile continues from what it observes.

      The *children* are the objects that the operator keeps for an agent: its Deployments, CronJob, Jobs, databases' StatefulSets, claims, Secrets, Services,
      EndpointSlice, routes, NetworkPolicy, autoscaler, disruption budget, Lease, and the ControllerRevisions that store its releases. An action that *supplies*
      a child writes nothing to the cluster for it, but hands it to `ApplyChildren`.

      A *rejection* is a failure that a user can fix, such as a full quota. An action with an entry in the last column reports it in the condition `Ready`,
      and the later actions with an entry are skipped. "The rollout stops" means only that. "The children are not applied" means that `CreateBackupClaim`
      and `MarkClaimInUse` are skipped too. Any other failure, and every failure of an action without an entry, ends the reconcile, which is retried with backoff.

      | Action | What it does, and when | If it is rejected |
      |---|---|---|
      %s
      ## What a change writes

      A changed variable takes two reconciles, one for the spec and one at the end of the rollout. The operator's own writes cause none.

      | Write | What it protects |
      |---|---|
      | A Secret | The earlier release keeps its own values, for its pods and for a rollback. |
      | A ControllerRevision | The release can be run again after the spec has changed. |
      | The status | No pod belongs to a release that the Agent does not list, whenever the operator stops. |
      | The Deployment | It starts the rollout. |
      | The status again | `Ready` speaks of the new release. |
      | Two Events | Nothing depends on them, so they are written beside the reconcile. |

      ## Deleting an agent

      The actions are %s.
      Those that have nothing to do are left out. The Agent keeps its finalizer until the last has succeeded.
      """;

  @Test
  void thePageListsEveryAction() throws IOException {
    var actions = ACTION.matcher(Files.readString(Path.of(SOURCE))).results().toList();
    var rows = new StringBuilder();
    for (var action : actions) {
      var text = action.group(1).replaceAll("\\s+(\\*\\s+)?", " ").strip();
      var rejected =
          Map.of("Preparation", "The children are not applied", "Rejectable", "The rollout stops");
      rows.append(
          "| `%s` | %s | %s |\n"
              .formatted(action.group(2), text, rejected.getOrDefault(action.group(3), "")));
    }
    var page = TEMPLATE.formatted(SOURCE, rows, actionsOfADeletion());

    if (System.getProperty("docs.write") != null) {
      Files.writeString(PAGE, page);
    }

    assertThat(actions)
        .map(action -> action.group(2))
        .containsExactlyInAnyOrderElementsOf(recordsOf(AgentAction.class).toList());
    assertThat(PAGE).as("-Ddocs.write renews it").hasContent(page);
  }

  static List<String> declaredOrder() throws IOException {
    return ACTION
        .matcher(Files.readString(Path.of(SOURCE)))
        .results()
        .map(it -> it.group(2))
        .toList();
  }

  private static String actionsOfADeletion() {
    var observed = AnAgent.asking("{source: {image: a}, models: {}}").observed();
    var claim = AgentVolume.desired(observed.names(), "data", new Storage(null, null, null));
    claim.getMetadata().setUid("uid-of-claim");
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .addToLabels(LabelKeys.COMPONENT, SecretLabels.COMPONENT_SECRET)
            .endMetadata()
            .build();
    var deletion =
        new AgentDeletion(
            observed.agent(), observed.settings(), "p", List.of(claim), List.of(secret));
    return "`" + ActionOrderTest.names(deletion.actions(AnAgent.NOW)).replace(" ", "`, `") + "`";
  }

  private static Stream<String> recordsOf(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type.getSimpleName())
        : Stream.of(type.getPermittedSubclasses()).flatMap(ReconcilePageTest::recordsOf);
  }
}
