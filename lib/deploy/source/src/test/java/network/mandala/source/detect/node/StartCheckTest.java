package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.folder;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import org.junit.jupiter.api.Test;

class StartCheckTest {
  @Test
  void namesAMissingFileWhosePathHasABackslash() {
    var files = folder("{'scripts':{'start':'node \\'src\\\\Entry.js\\''}}", "src/main.js", "");

    assertThatThrownBy(() -> new NodeRules().plan(files, PlanRequest.NONE))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("Entry.js")
        .hasMessageContaining("which is not there");
  }
}
