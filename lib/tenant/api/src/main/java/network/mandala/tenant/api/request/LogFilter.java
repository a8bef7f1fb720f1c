package network.mandala.tenant.api.request;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import network.mandala.tenant.api.error.TenantError;

/** Which lines of an agent's log to read. */
public record LogFilter(
    @JsonPropertyDescription("Read the pods of builds.") boolean build,
    @JsonPropertyDescription("The newest so many lines; default 100, negative for all.")
        Integer tail,
    @JsonPropertyDescription("Only from this time on.") Instant since,
    @JsonPropertyDescription("Only lines with this text, in any case.") String search,
    @JsonPropertyDescription("The cursor of an earlier page, for the lines after it.")
        Map<String, Instant> cursor,
    @JsonPropertyDescription(
            "Only before this time: that of a page's first line, for the page before it.")
        Instant before) {
  public static final LogFilter RECENT = new LogFilter(false, null, null, null, null);

  public LogFilter {
    tail = tail == null ? 100 : tail;
    search = Objects.requireNonNullElse(search, "");
    TenantError.require(search.length() <= 1000, "a search has at most 1000 characters");
  }

  /** Without before. */
  public LogFilter(
      boolean build, Integer tail, Instant since, String search, Map<String, Instant> cursor) {
    this(build, tail, since, search, cursor, null);
  }

  public LogFilter after(Map<String, Instant> next) {
    return new LogFilter(build, -1, since, search, next);
  }
}
