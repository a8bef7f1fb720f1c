package network.mandala.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProjectNamesTest {
  private static final String FIRST = "a".repeat(32);
  private static final String SECOND = "b".repeat(32);

  @Test
  void aNameReplacesAnIdOnlyIfItMeansOneProject() {
    var one = new ProjectNames(Map.of(FIRST, "shop"));

    assertThat(one.nameOf(FIRST)).isEqualTo("shop");
    assertThat(one.beside(List.of("shop")).nameOf(FIRST)).isEqualTo(FIRST);
    assertThat(one.nameOf(SECOND)).isEqualTo(SECOND);
    assertThat(new ProjectNames(Map.of(FIRST, "shop", SECOND, "shop")).nameOf(FIRST))
        .isEqualTo(FIRST);
  }

  @Test
  void aProjectNamedAfterAnIdDoesNotTakeItsPlace() {
    var names = new ProjectNames(Map.of(FIRST, SECOND));

    assertThat(names.idsOf(SECOND)).containsExactly(SECOND);
    assertThat(names.nameOf(FIRST)).isEqualTo(FIRST);
  }
}
