package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.outcome;
import static network.mandala.source.detect.node.Plans.plan;
import static network.mandala.source.detect.node.Plans.steps;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SiteTest {

  @Test
  void viteBuildsASinglePage() {
    var plan =
        plan(
            "{'scripts':{'dev':'vite','build':'vite build'},'devDependencies':{'vite':'^7'}}",
            "index.html");
    assertThat(outcome(plan)).isEqualTo("site dist *");
    assertThat(plan.processes()).isEmpty();
    assertThat(steps(plan)).containsExactly("npm install --include=dev", "npm run build");
  }

  @Test
  void nextExportsPages() {
    var plan =
        plan(
            "{'scripts':{'build':'next build','start':'next start'},'dependencies':{'next':'16'}}",
            "next.config.ts",
            "export default { output: 'export' }");
    assertThat(outcome(plan)).isEqualTo("site out");
  }
}
