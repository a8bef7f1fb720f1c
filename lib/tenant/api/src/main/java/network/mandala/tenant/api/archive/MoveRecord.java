package network.mandala.tenant.api.archive;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.tenant.api.error.TenantError;

/** How far an application's move has come. Its main agent at the origin keeps it. */
public record MoveRecord(
    Phase phase,
    @JsonPropertyDescription("32 hexadecimal digits, which the copy has as its archive's ID.")
        String id,
    @JsonPropertyDescription("32 hexadecimal digits, new with each command.") String attempt,
    @JsonPropertyDescription("The ID of the project at the destination.") String project,
    @JsonPropertyDescription("The destination's bridge.") String url) {
  private static final Pattern FORM =
      Pattern.compile(
          "(copying|stopped|moved) ([0-9a-f]{32}) ([0-9a-f]{32}) ([a-z0-9.-]{1,63}) ([!-~]{1,300})");

  /** The application runs at the origin only while it is copied. */
  public enum Phase {
    COPYING,
    STOPPED,
    /** The destination has all data, and may start. */
    MOVED
  }

  public MoveRecord {
    TenantError.require(
        phase != null
            && project != null
            && url != null
            && FORM.matcher(text(phase, id, attempt, project, url)).matches(),
        "a move needs a phase, an id and an attempt of 32 hexadecimal digits, a project and a url");
  }

  public static Optional<MoveRecord> of(Agent agent) {
    return Optional.ofNullable(agent.getMetadata().getAnnotations())
        .map(all -> all.get(ResourceAnnotations.MOVE))
        .map(FORM::matcher)
        .filter(parts -> parts.matches())
        .map(
            parts ->
                new MoveRecord(
                    Phase.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                    parts.group(2),
                    parts.group(3),
                    parts.group(4),
                    parts.group(5)));
  }

  public MoveRecord in(Phase next) {
    return new MoveRecord(next, id, attempt, project, url);
  }

  public String annotation() {
    return text(phase, id, attempt, project, url);
  }

  private static String text(Phase phase, String id, String attempt, String project, String url) {
    return String.join(" ", phase.name().toLowerCase(Locale.ROOT), id, attempt, project, url);
  }
}
