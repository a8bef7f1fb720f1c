package network.mandala.operator.agent.decide.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.APod;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.observed.Symptoms;
import network.mandala.operator.reconcile.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SymptomDiagnosisTest {

  private static final String REFUSED =
      "Startup probe failed: dial tcp 10.42.0.9:8080: connect: connection refused";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Uvicorn running on http://127.0.0.1:8080  | 20 | LISTENS_ELSEWHERE | listens on localhost only
          Server listening at http://127.0.0.1:3000 | 20 | LISTENS_ELSEWHERE | on port 3000, but requests go to port 8080
          Example app listening on port 3000        | 20 | LISTENS_ELSEWHERE | on port 3000
          Server listening at http://localhost:8080 |  1 | UNHEALTHY         | accepts no connections
          Starting the server on 0.0.0.0:8080       | 20 | UNHEALTHY         | accepts no connections
          Debugger listening on ws://127.0.0.1:9229 | 20 | UNHEALTHY         | accepts no connections
          Waiting for the server at localhost:5432  | 20 | UNHEALTHY         | accepts no connections
          """)
  void whereAProgramListensIsReadFromItsLog(
      String line, int secondsAgo, AgentReason reason, String words) {
    var problem = diagnose("", REFUSED, AnAgent.NOW.minusSeconds(secondsAgo) + " " + line + "\n");

    assertThat(problem.reason()).isEqualTo(reason);
    assertThat(problem.message()).contains(words, "mandala agent logs").endsWith("\n" + line);
  }

  @Test
  void theStatusOfAHealthCheckIsReported() {
    var problem =
        diagnose(
            "healthCheck: {path: /up}",
            "Startup probe failed: HTTP probe failed with statuscode: 400",
            "");

    assertThat(problem.message()).contains("GET /up, with status 400");
  }

  @Test
  void noValueOfAVariableIsShownNorAPartOfOne() {
    var problem =
        diagnose(
            "env: {KEY: sesame-street}",
            REFUSED,
            AnAgent.NOW + " key sesame-street\n" + AnAgent.NOW + " key sesame");

    assertThat(problem.message()).endsWith("key ***").doesNotContain("sesame");
  }

  private static Problem diagnose(String spec, String probeFailure, String log) {
    var agent = AnAgent.asking("source: {image: a}\n" + spec);
    var target = agent.target("a");
    agent
        .with(APod.of(target).running(AnAgent.NOW.minusSeconds(30)).pod())
        .with(Symptoms.parse(target.podsId(), probeFailure, log));
    return AgentDiagnosis.of(agent.observed(), target, AnAgent.NOW).orElseThrow();
  }
}
