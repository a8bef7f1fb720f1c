package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Isolation;
import network.mandala.crds.project.Mail;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Labels;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailPortsTest {
  private static final PolicyEvaluator.Peer INTERNET = PolicyEvaluator.Peer.host("203.0.113.7");

  @ParameterizedTest
  @CsvSource({"closed, , false", "closed, OPEN, true", "open, , true", "open, CLOSED, false"})
  void theProjectOverridesTheInstallationForEveryKindOfPod(
      String installation, Mail project, boolean isOpen) {
    var policies = policies(installation, project);

    for (var labels :
        List.of(
            Map.of(LabelKeys.COMPONENT, "agent"),
            Map.of(LabelKeys.COMPONENT, Labels.COMPONENT_BUILD),
            Map.of(LabelKeys.FORK, "true"),
            Map.of(LabelKeys.COMPONENT, Labels.COMPONENT_DATABASE_JOB, LabelKeys.BUCKET, "true"))) {
      var pod = new PolicyEvaluator(policies, labels);
      assertThat(List.of(25, 465, 587))
          .allMatch(port -> pod.reaches(INTERNET, "TCP", port) == isOpen);
      assertThat(List.of(1, 24, 26, 443, 464, 466, 586, 588, 65_535))
          .allMatch(port -> pod.reaches(INTERNET, "TCP", port));
      assertThat(pod.reaches(INTERNET, "UDP", 443)).isTrue();
    }
  }

  /** Those of both namespaces, so that a hole in either shows. */
  private static List<NetworkPolicy> policies(String installation, Mail project) {
    var config =
        OperatorConfig.read(
            new ConfigReader(
                "{registry: {host: registry.example.org}, network: {mail: " + installation + "}}",
                Map.of()));
    var spec =
        new ProjectSpec(
            null, null, null, null, null, new Isolation(null, null, null, null, project), null);
    var absent = new Observed.NamespaceState.Absent();
    var plan =
        ProjectPlan.decide(
            new Observed("demo", "uid", spec, absent, 0, false, new Observed.Builds(true, absent)),
            new Credentials("pull", "push", Instant.EPOCH),
            new ProjectSettings(config, "", 8082));
    return ((ProjectPlan.Run) plan)
        .children().stream()
            .filter(NetworkPolicy.class::isInstance)
            .map(NetworkPolicy.class::cast)
            .toList();
  }
}
