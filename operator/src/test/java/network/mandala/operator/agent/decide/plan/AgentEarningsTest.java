package network.mandala.operator.agent.decide.plan;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.Earnings;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.observed.ObservedAccess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentEarningsTest {
  private static final String PRICED =
      "{resources: {cpu: 500m}, scaling: {sleep: {}}, price: {satoshis: 10}}";

  private static final ObservedAccess READ =
      new ObservedAccess(List.of(), new ObservedAccess.Month(100, 900, 14, 11));

  @Test
  void itShowsTheFiguresOfItsBillWhateverTheStatusHadBefore() {
    var agent = AnAgent.asking(PRICED).with(status(2, "2026-02-28T23:00:00Z")).with(READ);

    assertThat(AgentEarnings.of(agent.observed(), NOW))
        .isEqualTo(new Earnings("2026-03", 100L, 900L, 14L, 11_000L, NOW.toString()));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 2026-03-01T11:55:01Z, false",
    "0, 2026-03-01T11:55:00Z, true",
    "1, 2026-03-01T11:59:59Z, true"
  })
  void theLedgerIsReadEveryFiveMinutesAndWhenThePodsChange(int pods, String before, boolean due) {
    var agent = AnAgent.asking(PRICED).with(status(pods, before));

    assertThat(AgentEarnings.isDue(agent.observed().agent(), null, NOW)).isEqualTo(due);
  }

  @Test
  void theFiguresStayUntilTheLedgerIsReadAndGoWithThePrice() {
    var status = status(1, "2026-03-01T11:00:00Z");

    assertThat(AgentEarnings.of(AnAgent.asking(PRICED).with(status).observed(), NOW))
        .isEqualTo(status.earnings());
    assertThat(AgentEarnings.of(AnAgent.asking("{}").with(status).observed(), NOW)).isNull();
  }

  private static AgentStatus status(int pods, String updatedAt) {
    return new KubernetesSerialization()
        .convertValue(
            Map.of(
                "replicas",
                pods,
                "earnings",
                new Earnings(updatedAt.substring(0, 7), 1L, 9L, 1L, 1000L, updatedAt)),
            AgentStatus.class);
  }
}
