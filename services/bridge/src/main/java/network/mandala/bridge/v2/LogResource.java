package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.time.Duration;
import network.mandala.bridge.pods.LogLevel;
import network.mandala.bridge.pods.LogQuery;
import network.mandala.bridge.pods.LogSource;
import network.mandala.bridge.pods.ResourceLogs;
import network.mandala.crds.project.Project;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/** The pod logs of a project. */
public record LogResource(ResourceLogs logs) {
  record LogFilter(
      @Omittable("Component. Default agent.") @OneOf(namesOf = LogSource.class) @Default("agent")
          LogSource source,
      @Omittable("Only lines with this word. Default all.")
          @OneOf(namesOf = LogLevel.class)
          @Default("all")
          LogLevel level,
      @Omittable("Maximum lines per pod.") @Min(1) @Max(LogQuery.MOST_LINES) @Default("200")
          int tail,
      @Omittable("Maximum age of lines.") @Min(1) @Max(168) @Default("1") int hours) {}

  record Log(String source, @JsonPropertyDescription("The lines.") String text) {}

  @Route(value = "GET /v2/projects/:id/logs", like = "log.read")
  @Route.Doc("Get recent pod logs.")
  Log getLogs(Project project, Parameters<LogFilter> in) {
    var filter = in.read();
    var query = new LogQuery(Duration.ofHours(filter.hours()), filter.tail(), filter.level());
    var text =
        switch (logs.read(project, filter.source(), query)) {
          case ResourceLogs.Found.Lines lines -> lines.text();
          case ResourceLogs.Found.NoPods none ->
              throw Problem.notFound("The project has no pods of this kind");
          case ResourceLogs.Found.Gone gone ->
              throw Problem.notFound("The pod no longer exists; try again");
          case ResourceLogs.Found.NotStarted waiting ->
              throw Problem.notFound("The pod " + waiting.pod() + " has not started yet");
        };
    return new Log(Member.word(filter.source()), text);
  }
}
