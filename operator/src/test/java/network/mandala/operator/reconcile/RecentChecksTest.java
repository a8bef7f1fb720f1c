package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentChecksTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "generation: 1|true",
        "generation: 1, annotations: {deployment.kubernetes.io/revision: '2'}|true",
        "generation: 2|false",
        "generation: 1, labels: {a: b}|false",
        "generation: 1, annotations: {a: b}|false",
        "generation: 1, ownerReferences: [{uid: other}]|false"
      })
  void aDeploymentIsCheckedAgainAfterAnyChangeButThatOfItsStatus(String metadata, boolean passed) {
    var checks = new RecentChecks();
    checks.passed(new Deployment(), live("resourceVersion: '5', generation: 1"));

    assertThat(checks.hasPassed(new Deployment(), live("resourceVersion: '6', " + metadata)))
        .isEqualTo(passed);
  }

  private static Deployment live(String metadata) {
    return Serialization.unmarshal("metadata: {uid: a, " + metadata + "}", Deployment.class);
  }
}
