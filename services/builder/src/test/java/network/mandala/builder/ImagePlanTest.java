package network.mandala.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.plan.Step;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImagePlanTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          node index.js                     | node index.js
          python main.py                    | python3 main.py
          /deps/bin/server                  | /deps/bin/server
          uvicorn a:app --port $PORT        | /bin/sh -c exec uvicorn a:app --port $PORT
          exec ./run "a b"                  | /bin/sh -c exec ./run "a b"
          MODE=live node a.js               | /bin/sh -c MODE=live node a.js
          cd apps/web && node a.js          | /bin/sh -c cd apps/web && node a.js
          """)
  void aShellRunsOnlyWhatNeedsOne(String command, String entrypoint) {
    assertThat(String.join(" ", ImagePlan.entrypoint(command))).isEqualTo(entrypoint);
  }

  @Test
  void stepsStayTextForTheShellThatReadsThem() {
    var step = Step.build("echo 'it''s' $(id)", "a'b");

    assertThat(BuildSteps.script(List.of(step)))
        .isEqualTo("step build 'a'\\''b' 'echo '\\''it'\\'''\\''s'\\'' $(id)'\n");
  }
}
