package network.mandala.kubernetes.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The logs of a project's ended containers, as the binary data of one ConfigMap. Pure.
 *
 * <p>A ConfigMap is small, but needs no further server, and RBAC already guards it.
 *
 * @param entries gzip in Base64, under {@code EXPIRY_AGENT_POD_ATTEMPT}; so the oldest sorts first
 */
public record LogArchive(Map<String, String> entries) {
  public static final String NAME = "mandala-logs";
  private static final Pattern KEY = Pattern.compile("[0-9]{11}(_[a-z0-9.-]+){3}");
  private static final int MAX_READ_CHARACTERS = 64 << 20;

  public LogArchive {
    entries = new TreeMap<>(entries);
    entries.keySet().removeIf(KEY.asMatchPredicate().negate());
  }

  /** Empty for null. */
  public static LogArchive of(ConfigMap stored) {
    return new LogArchive(stored == null ? Map.of() : stored.getBinaryData());
  }

  /** One run of a container. */
  public record Run(String agent, String pod, int attempt) {
    String suffix() {
      return "_%s_%s_%d".formatted(agent, pod, attempt);
    }
  }

  /** The key of an entry that expires so much later. Any other text is returned as it is. */
  public static String postponed(String key, Duration by) {
    return KEY.matcher(key).matches()
        ? "%011d%s"
            .formatted(
                Long.parseLong(part(key, 0)) + by.toSeconds(), key.substring(key.indexOf('_')))
        : key;
  }

  public LogArchive withoutExpired(Instant now) {
    var kept = new TreeMap<>(entries);
    kept.keySet().removeIf(key -> Long.parseLong(part(key, 0)) <= now.getEpochSecond());
    return new LogArchive(kept);
  }

  /**
   * Adds the end of a run's log, in at most a quarter of the limit; of two readings the longer
   * stays. Past the limit, the agent that takes the most loses its oldest run.
   */
  public LogArchive with(Run run, List<String> lines, Instant expiry, long maxBytes) {

    var newest = lines;
    var packed = pack(newest);
    while (packed.length > maxBytes / 4 && !newest.isEmpty()) {
      newest = newest.subList((newest.size() + 1) / 2, newest.size());
      packed = pack(newest);
    }
    var kept = new TreeMap<>(entries);
    var encoded = Base64.getEncoder().encodeToString(packed);
    if (kept.entrySet().stream()
        .anyMatch(
            entry ->
                entry.getKey().endsWith(run.suffix())
                    && entry.getValue().length() >= encoded.length())) {
      return this;
    }
    kept.keySet().removeIf(key -> key.endsWith(run.suffix()));
    kept.put("%011d%s".formatted(expiry.getEpochSecond(), run.suffix()), encoded);
    var bytes = new TreeMap<String, Long>();
    kept.forEach((key, value) -> bytes.merge(part(key, 1), size(key, value), Long::sum));
    while (bytes.values().stream().mapToLong(Long::longValue).sum() > maxBytes) {
      var largest = Collections.max(bytes.entrySet(), Map.Entry.comparingByValue()).getKey();
      var oldest =
          kept.keySet().stream()
              .filter(key -> part(key, 1).equals(largest))
              .findFirst()
              .orElseThrow();
      bytes.merge(largest, -size(oldest, kept.remove(oldest)), Long::sum);
    }
    return new LogArchive(kept);
  }

  /** Passes on the pod and each line of an agent's runs, the newest run first. */
  public void read(String agent, BiConsumer<String, String> lines) throws IOException {
    long left = MAX_READ_CHARACTERS;
    for (var entry : new TreeMap<>(entries).descendingMap().entrySet()) {
      var pod = part(entry.getKey(), 2);
      if (part(entry.getKey(), 1).equals(agent) && left > 0) {
        try (var in =
            new GZIPInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(entry.getValue())))) {
          left -= ContainerLog.split(in, left, line -> lines.accept(pod, line));
        }
      }
    }
  }

  /** The API server repeats each key in managedFields. */
  private static long size(String key, String base64) {
    return 2L * key.length() + base64.length() * 3L / 4;
  }

  private static String part(String key, int index) {
    return key.split("_")[index];
  }

  private static byte[] pack(List<String> lines) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(String.join("\n", lines).getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
