package network.mandala.admin.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.http.Json;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;

/** Runs commands in an agent's pods. */
record Probe(ProjectApi project, String agent) {
  private static final Duration SILENCE = Duration.ofMinutes(1);

  /** How a command ended. */
  record Exit(int code, String output, String errors) {}

  /**
   * Runs an action of probe.js, and judges its result, which has the member {@code error} if the
   * action failed.
   */
  Verdict run(List<String> action, Function<JsonNode, Verdict> judge) {
    var command = new ArrayList<>(List.of("node", "-e", script()));
    command.addAll(action);
    return exec(null, command, exit -> judgeJson(exit, judge));
  }

  private static Verdict judgeJson(Exit exit, Function<JsonNode, Verdict> judge) {
    try {
      return exit.code() == 0
          ? judge.apply(Json.PLAIN.readTree(exit.output()))
          : notRun("exit code %d. %s".formatted(exit.code(), exit.errors()));
    } catch (IOException e) {
      return notRun("it printed no JSON");
    }
  }

  /**
   * Runs any command.
   *
   * @param pod null for the agent's newest ready one
   */
  Verdict exec(String pod, List<String> command, Function<Exit, Verdict> judge) {
    try (var session = project.api().exec(project.name(), agent, pod, command, false)) {
      return read(session, judge);
    } catch (TenantError e) {
      if (e.code() == ErrorCode.NOT_FOUND) {
        throw e;
      }
      return e.code() == ErrorCode.CONFLICT
          ? new Pending(e.getMessage(), Remedies.MORE_TIME, Verdict.UNTIL_TIMEOUT)
          : notRun(e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return notRun("it was interrupted");
    }
  }

  private static Verdict read(ExecSession session, Function<Exit, Verdict> judge)
      throws InterruptedException {
    var output = new ByteArrayOutputStream();
    var errors = new ByteArrayOutputStream();
    while (true) {
      switch (session.next(SILENCE).orElse(new ExecEvent.Lost("it does not answer"))) {
        case ExecEvent.Output(var bytes) -> output.writeBytes(bytes);
        case ExecEvent.Errors(var bytes) -> errors.writeBytes(bytes);
        case ExecEvent.Ended(var code) -> {
          return judge.apply(new Exit(code, output.toString(UTF_8), errors.toString(UTF_8)));
        }
        case ExecEvent.NotStarted(var _, var why) -> {
          return notRun(why);
        }
        case ExecEvent.Stopped(var _, var why) -> {
          return notRun(why);
        }
        case ExecEvent.Lost(var why) -> {
          return notRun(why);
        }
      }
    }
  }

  private static Pending notRun(String why) {
    return new Pending(
        "A command in the agent's pod failed: " + why,
        "Check that the API server reaches the kubelets, and that proxies in front of it pass WebSockets.",
        Duration.ofMinutes(2));
  }

  static String script() {
    try (var in = Probe.class.getResourceAsStream("probe.js")) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
