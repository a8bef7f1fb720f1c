package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** The HTTP request or the command by which a pod shows that it is well. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    // The server fills in the path in any case.
    value = "!has(self.command) || (self.path == '/' && !has(self.port))",
    message =
        "a pod is asked by a request or by a command: give healthCheck.path and port, or "
            + "healthCheck.command")
public record HealthCheck(
    @Default("/")
        @Pattern("^/[^\\s]*$")
        @Size(min = 1, max = 1000)
        @JsonPropertyDescription(
            "Path that is requested; any status from 200 to 399 is well. Default /. Can be "
                + "changed: pods are replaced.")
        String path,
    @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
            "Port that is asked. Absent: the first of ports. Can be changed: pods are replaced.")
        Integer port,
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Program and arguments that are run in the container in place of a request; exit "
                + "code 0 is well. No shell: name one if you need it. Absent: path is requested. "
                + "Can be changed: pods are replaced.")
        List<@Size(max = 8192) String> command,
    @Default("30")
        @Min(1)
        @Max(3600)
        @JsonPropertyDescription(
            "Seconds between two checks. Default 30. Can be changed: pods are replaced.")
        Integer intervalSeconds,
    @Default("5")
        @Min(1)
        @Max(300)
        @JsonPropertyDescription(
            "Seconds after which a check without an answer counts as failed. Default 5. "
                + "Can be changed: pods are replaced.")
        Integer timeoutSeconds,
    @Default("3")
        @Min(1)
        @Max(100)
        @JsonPropertyDescription(
            "Failed checks in a row after which the pod is restarted. Default 3. Can be "
                + "changed: pods are replaced.")
        Integer failureThreshold,
    @Min(1)
        @Max(3600)
        @JsonPropertyDescription(
            "Seconds that a new pod has to answer for the first time; after that it is "
                + "restarted. While they last, a failed check is no failure. More than the node "
                + "usually gives a new release (5 min) makes it wait as long. Absent: as long as "
                + "the node gives a new release. Can be changed: pods are replaced.")
        Integer startupSeconds) {
  public HealthCheck {
    path = path == null ? "/" : path;
    command = command == null ? List.of() : List.copyOf(command);
    intervalSeconds = intervalSeconds == null ? 30 : intervalSeconds;
    timeoutSeconds = timeoutSeconds == null ? 5 : timeoutSeconds;
    failureThreshold = failureThreshold == null ? 3 : failureThreshold;
  }

  /** Without command. */
  public HealthCheck(
      String path,
      Integer port,
      Integer intervalSeconds,
      Integer timeoutSeconds,
      Integer failureThreshold,
      Integer startupSeconds) {
    this(path, port, null, intervalSeconds, timeoutSeconds, failureThreshold, startupSeconds);
  }
}
