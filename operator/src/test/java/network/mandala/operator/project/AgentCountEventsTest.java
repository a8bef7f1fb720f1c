package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayDeque;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentCountEventsTest {

  /** A letter is a change in that project, and a period is a dot. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a few start at once, ab, ab",
    "more wait, abc, ab",
    "a waiting project is reconciled once, aaaaa.., aa.a.",
    "projects take turns, abcdedc.., ab.cd.e",
    "a pause restores the limit, ab..cde, ab..cd"
  })
  void limitsReconcilesAndLosesNoChange(String rule, String steps, String expected) {
    var seen = new StringBuilder();
    var timers = new ArrayDeque<Runnable>();
    var events = new AgentCountEvents(2, project -> seen.append(project.getName()), timers::add);

    for (int i = 0; i < steps.length(); i++) {
      char step = steps.charAt(i);
      if (step == '.') {
        seen.append(step);
        for (int due = timers.size(); due > 0; due--) {
          timers.remove().run();
        }
      } else {
        events.changed(new ResourceID(String.valueOf(step)));
      }
    }

    assertThat(seen).as(rule).hasToString(expected);
  }
}
