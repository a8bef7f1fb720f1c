package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.api.model.events.v1.EventSeriesBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records Kubernetes events. An event that repeats for the same spec increments its series count,
 * which takes three requests. A failed write is only logged. Thread-safe.
 */
public final class Events {

  /** Whether somebody should act on an event. */
  public enum Type {
    NORMAL("Normal"),
    WARNING("Warning");

    private final String word;

    Type(String word) {
      this.word = word;
    }
  }

  private static final Logger log = LoggerFactory.getLogger(Events.class);
  private static final int CONFLICT = 409;

  /** The API server's limit is 1,024 bytes. */
  private static final int MAX_NOTE_BYTES = 1000;

  private static final int MAX_NAME = 220;

  /** Identifies UTF-8 continuation bytes. */
  private static final int CONTINUATION_MASK = 0xC0;

  private static final int CONTINUATION = 0x80;
  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  private final KubernetesClient client;
  private final Clock clock;
  private final String instance;
  private final Executor writer;

  /**
   * @param instance the name of this pod
   * @param writer runs the writes, as {@link EventQueue} does
   */
  public Events(KubernetesClient client, Clock clock, String instance, Executor writer) {
    this.client = client;
    this.clock = clock;
    this.instance = instance;
    this.writer = writer;
  }

  /**
   * @param reason the CamelCase word that the condition has too
   * @param message for a person; at most 1000 bytes are kept
   */
  public void record(HasMetadata about, Type type, String reason, String message) {
    var event = event(about, type, reason, message);
    writer.execute(() -> write(event));
  }

  private void write(Event event) {
    try {
      client.resource(event).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() == CONFLICT) {
        countAgain(event);
      } else if (Fault.isNamespaceTerminating(e)) {
        log.debug("Event {} was not recorded: its namespace is terminating", describe(event));
      } else {
        log.warn("Event {} was not recorded: {}", describe(event), e.getMessage());
      }
    }
  }

  private void countAgain(Event event) {
    try {
      client
          .resource(event)
          .edit(
              before -> {
                var series = before.getSeries();
                int count = series == null || series.getCount() == null ? 1 : series.getCount();
                before.setSeries(
                    new EventSeriesBuilder()
                        .withCount(count + 1)
                        .withLastObservedTime(event.getEventTime())
                        .build());
                return before;
              });
    } catch (KubernetesClientException e) {
      log.warn("Cannot update the count of event {}: {}", describe(event), e.getMessage());
    }
  }

  private static String describe(Event event) {
    var about = event.getRegarding();
    return "%s of %s %s in namespace %s"
        .formatted(
            event.getReason(),
            about.getKind(),
            about.getName(),
            event.getMetadata().getNamespace());
  }

  static String note(String message) {
    var bytes = message.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= MAX_NOTE_BYTES) {
      return message;
    }
    int end = MAX_NOTE_BYTES - "…".getBytes(StandardCharsets.UTF_8).length;
    while ((bytes[end] & CONTINUATION_MASK) == CONTINUATION) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8) + "…";
  }

  private Event event(HasMetadata about, Type type, String reason, String message) {
    var metadata = about.getMetadata();
    var note = note(message);
    var hash =
        Hashes.hex(
            metadata.getUid() + "\n" + metadata.getGeneration() + "\n" + reason + "\n" + note, 16);
    var name = metadata.getName();
    return new EventBuilder()
        .withNewMetadata()
        .withName((name.length() > MAX_NAME ? name.substring(0, MAX_NAME) : name) + "." + hash)
        // The API server requires "default" for events of cluster-scoped resources.
        .withNamespace(metadata.getNamespace() == null ? "default" : metadata.getNamespace())
        .endMetadata()
        .withEventTime(new MicroTime(MICROS.format(clock.instant())))
        .withReportingController("mandala.network/operator")
        .withReportingInstance(instance)
        .withType(type.word)
        .withAction(reason)
        .withReason(reason)
        .withNote(note)
        .withRegarding(
            new ObjectReferenceBuilder()
                .withApiVersion(about.getApiVersion())
                .withKind(about.getKind())
                .withName(name)
                .withNamespace(metadata.getNamespace())
                .withUid(metadata.getUid())
                .build())
        .build();
  }
}
