package network.mandala.bridge.export;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import network.mandala.identity.HexId;

/** The downloads of exports that this replica has granted, in memory only. Thread-safe. */
public final class ExportDownloads {
  /** How long somebody may ask for a download's status: beyond its latest end. */
  public static final Duration LIFE = RunningExport.DOWNLOAD_TIME.plusHours(1);

  private static final Duration TIME_TO_BEGIN = Duration.ofMinutes(2);

  private final Cache<String, ExportDownload> byId =
      Caffeine.newBuilder().maximumSize(1000).expireAfterAccess(Duration.ofHours(1)).build();
  private final SecureRandom random = new SecureRandom();
  private final Exports exports;
  private final Clock clock;

  public ExportDownloads(Exports exports, Clock clock) {
    this.exports = exports;
    this.clock = clock;
  }

  /** Returns its ID. It refuses here what it can, because a download shows no message. */
  public String add(ExportRequest request) {
    exports.requireRoom(request.project().name(), RunningExport.Kind.DOWNLOAD);
    var _ = request.project().archives().export(request.agent());
    var id = HexId.random(random);
    byId.put(id, new ExportDownload(exports, request, clock.instant().plus(TIME_TO_BEGIN)));
    return id;
  }

  public Optional<ExportDownload> find(String id) {
    return Optional.ofNullable(byId.getIfPresent(id));
  }

  /** Forgets the passphrases of those that have not begun in time. */
  public void expire() {
    byId.asMap().values().forEach(download -> download.expire(clock.instant()));
  }
}
