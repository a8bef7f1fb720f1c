package network.mandala.tenant.service.exec;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import network.mandala.tenant.api.exec.ExecEvent;

/** Parses the exit status that Kubernetes reports. */
final class ExitStatus {
  private static final int NOT_STARTED = 126;
  private static final int NOT_FOUND = 127;
  private static final Pattern ABSENT =
      Pattern.compile("executable file not found|no such file or directory");
  private static final Pattern STARTED_WRONGLY =
      Pattern.compile("failed to exec in container|OCI runtime exec failed|exec format error");

  private ExitStatus() {}

  static ExecEvent.Last read(byte[] json) {
    return of(Serialization.unmarshal(new String(json, StandardCharsets.UTF_8), Status.class));
  }

  private static ExecEvent.Last of(Status status) {
    if ("Success".equals(status.getStatus())) {
      return new ExecEvent.Ended(0);
    }
    var message = Objects.requireNonNullElse(status.getMessage(), "no reason was given");
    if ("NonZeroExitCode".equals(status.getReason()) && status.getDetails() != null) {
      for (var cause : status.getDetails().getCauses()) {
        if ("ExitCode".equals(cause.getReason())) {
          return new ExecEvent.Ended(Integer.parseInt(cause.getMessage()));
        }
      }
    }
    if (ABSENT.matcher(message).find()) {
      return new ExecEvent.NotStarted(NOT_FOUND, message);
    }
    return STARTED_WRONGLY.matcher(message).find()
        ? new ExecEvent.NotStarted(NOT_STARTED, message)
        : new ExecEvent.Lost(message);
  }
}
