package network.mandala.bridge.export;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.schema.OneOf;

/** How far the download of an export has come. */
public record ExportStatus(
    @OneOf({WAITING, RUNNING, SENT, FAILED})
        @JsonPropertyDescription("It is waiting until its file is requested.")
        String state,
    @JsonPropertyDescription("The present step, or why it failed.") String message,
    @JsonPropertyDescription("Sent so far.") long sizeBytes,
    @JsonPropertyDescription("Once it is sent: the hidden secrets, which an import asks for.")
        List<String> hiddenSecrets,
    @JsonPropertyDescription("Once it is sent: what else the archive lacks.") List<String> notes) {
  static final String WAITING = "waiting";
  static final String RUNNING = "running";
  static final String SENT = "sent";
  static final String FAILED = "failed";

  static ExportStatus of(String state, String message) {
    return new ExportStatus(state, message, 0, List.of(), List.of());
  }

  static ExportStatus sent(ArchivedApplication application) {
    return new ExportStatus(SENT, "", 0, application.missingSecrets(), application.notes());
  }

  ExportStatus with(long bytes) {
    return new ExportStatus(state, message, bytes, hiddenSecrets, notes);
  }
}
