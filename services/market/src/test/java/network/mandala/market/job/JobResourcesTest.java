package network.mandala.market.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.PaymentMode;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.market.policy.ARequest;
import network.mandala.network.job.Terms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobResourcesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final JobResources RESOURCES = resources("09");
  private static final Order ORDER =
      order(ARequest.at(NOW).session("s", 10).needing(8, 0, "nvidia").policyRefs(List.of("p")));

  @Test
  void anOrderIsReadBackFromItsJob() {
    var least = order(ARequest.at(NOW).unsigned().deadline(null));

    assertThat(RESOURCES.orderOf(RESOURCES.job(ORDER))).contains(ORDER);
    assertThat(RESOURCES.orderOf(RESOURCES.job(least))).contains(least);
  }

  @Test
  void thePriceCapsTheWholeJobAndNoJobLastsOverAnHour() {
    var endless = order(ARequest.at(NOW).session("s", 10).deadline(NOW.plusSeconds(99_999)));

    var spec = RESOURCES.job(endless).getSpec();

    assertThat(spec.budgetSatoshis()).isEqualTo(52);
    assertThat(spec.session().paymentMode()).isEqualTo(PaymentMode.POSTPAID);
    assertThat(spec.deadline()).isEqualTo("2026-01-01T01:00:00Z");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "name":"net-                      | "name":"copy-                      | false
          "namespace":"mandala-project-acme | "namespace":"mandala-project-other | false
          "model":"tiny"                    | "model":"tiny","runner":"own"      | false
          -prompt"                          | -other"                            | false
          POSTPAID                          | PREPAID                            | false
          mandala.network/order-mac         | other                              | false
          "priority":0                      | "priority":5                       | true
          "cancel":false                    | "cancel":true                      | true
          """)
  void aTenantsVariantOfAJobIsNotTheMarkets(String from, String to, boolean isBelieved) {
    var json = Serialization.asJson(RESOURCES.job(ORDER));
    assertThat(json).contains(from);

    var changed = Serialization.unmarshal(json.replace(from, to), InferenceJob.class);

    assertThat(RESOURCES.orderOf(changed).isPresent()).isEqualTo(isBelieved);
  }

  @Test
  void anotherKeysJobIsNotTheMarkets() {
    assertThat(RESOURCES.orderOf(resources("0a").job(ORDER))).isEmpty();
  }

  private static JobResources resources(String seedByte) {
    return new JobResources(Ed25519PrivateKey.parse(seedByte.repeat(32)));
  }

  private static Order order(ARequest request) {
    return new Order(request.build(), Terms.POSTPAID, 52, "acme", NOW, "prompt-uid");
  }
}
