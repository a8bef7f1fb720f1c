package network.mandala.source;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.plan.PlanRequest;
import network.mandala.source.detect.build.BuildPlanner;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;

class PlanTextTest {
  @Test
  void theVersionIsLeftOutWhereTheProviderChoosesIt() {
    var plan = BuildPlanner.plan(FilesOf.of("index.js", "", ".nvmrc", "22"), "", PlanRequest.NONE);

    assertThat(PlanText.of(plan)).startsWith("Node.js 22 (.nvmrc)");
    assertThat(PlanText.withoutVersion(plan))
        .isEqualTo(PlanText.of(plan).replace(" 22 (.nvmrc)", ""));
  }
}
