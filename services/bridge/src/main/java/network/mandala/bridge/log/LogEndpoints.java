package network.mandala.bridge.log;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.route.JavaScriptDate;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/** The log routes of /api/v1. */
public final class LogEndpoints {
  private final JdbiProjectLogs logs;
  private final BiPredicate<String, String> isDeployment;
  private final Function<String, List<LogLine>> charges;

  /**
   * @param isDeployment whether a project has a deployment
   * @param charges of a project, oldest first
   */
  public LogEndpoints(
      JdbiProjectLogs logs,
      BiPredicate<String, String> isDeployment,
      Function<String, List<LogLine>> charges) {
    this.logs = logs;
    this.isDeployment = isDeployment;
    this.charges = charges;
  }

  public Reply project(Call call, Project project) {
    var id = project.getMetadata().getName();
    return reply(
        Stream.concat(logs.ofProject(id).stream(), charges.apply(id).stream())
            .sorted(Comparator.comparing(LogLine::at))
            .toList());
  }

  /** Another project's deployment is reported as not found. */
  public Reply deployment(Call call, Project project) {
    var name = project.getMetadata().getName();
    var deployment = call.variable("deploymentId");
    var lines = logs.ofDeployment(name, deployment);
    if (lines.isEmpty() && !isDeployment.test(name, deployment)) {
      throw Refusal.of(404, "Deploy not found");
    }
    return reply(lines);
  }

  private static Reply reply(List<LogLine> lines) {
    return Reply.ok(
        Map.of(
            "logs",
            lines.stream()
                .map(line -> "[" + JavaScriptDate.text(line.at()) + "] " + line.message())
                .collect(Collectors.joining("\n"))));
  }
}
