package network.mandala.mesh.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.mesh.agent.Share;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 7})
  void theSharesOfAllMachinesAreEvenAndAddUp(int instances) {
    var shares =
        List.of("a", "b", "c").stream()
            .mapToInt(
                self -> {
                  var others = new HashMap<>(Map.of("a", 0, "b", 0, "c", 0));
                  others.remove(self);
                  return Placement.share("billing", instances, self, others).instances();
                })
            .summaryStatistics();

    assertThat(shares.getSum()).isEqualTo(instances);
    assertThat(shares.getMax() - shares.getMin()).isLessThanOrEqualTo(1);
  }

  @Test
  void othersServeOnlyWithTheirWholeShare() {
    assertThat(Placement.share("billing", 4, "a", Map.of("b", 1))).isEqualTo(new Share(2, false));
    assertThat(Placement.share("billing", 4, "a", Map.of("b", 2))).isEqualTo(new Share(2, true));
  }
}
