package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.outcome;
import static network.mandala.source.detect.node.Plans.plan;
import static network.mandala.source.detect.node.Plans.steps;
import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.plan.Found;
import org.junit.jupiter.api.Test;

class DenoTest {

  @Test
  void theStartTaskRuns() {
    var plan =
        plan(
            "",
            "deno.jsonc",
            "{ /* ours */ \"tasks\": { \"start\": \"deno run -A api.ts\", \"build\": \"deno run -A make.ts\" } }",
            "api.ts",
            "Deno.serve({ port: Number(Deno.env.get('PORT')) }, answer)");
    assertThat(outcome(plan)).isEqualTo("deno run -A api.ts");
    assertThat(steps(plan))
        .containsExactly(
            "npm install --global --prefix /deps deno@2.9.6",
            "DENO_DIR=/deps/deno deno cache api.ts",
            "DENO_DIR=/deps/deno deno task build");
    assertThat(plan.environment()).containsEntry("DENO_DIR", "/deps/deno");
    assertThat(plan.port()).isEmpty();
  }

  @Test
  void aFileForDenoIsEnough() {
    var plan = plan("", "main.ts", "Deno.serve(() => new Response('x'))");
    assertThat(outcome(plan)).isEqualTo("deno run --allow-all main.ts");
    assertThat(plan.port()).contains(Found.guessed(8000, "main.ts"));
  }
}
