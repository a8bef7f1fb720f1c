package network.mandala.builder;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mandala.registry.Digest;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;
import network.mandala.registry.Transport;
import network.mandala.registry.template.CacheRecords;

/**
 * Which image the name of the base stands for. Another registry is asked once a day for each
 * project: Docker Hub counts every manifest that it sends against an allowance, which all builds
 * behind one address share.
 */
final class BaseDigest {
  private static final String TYPE = "application/vnd.mandala.base-digest.v1";
  private static final String DIGEST = "network.mandala.digest";
  private static final int MOST_RECORD_BYTES = 4096;

  /** How old an answer may be while its registry does not give a new one. */
  private static final int MOST_DAYS = 7;

  private final Settings settings;
  private final RegistryClient registry;
  private final LocalDate today;

  /**
   * @param registry that images are pushed to
   */
  BaseDigest(Settings settings, RegistryClient registry, Instant now) {
    this.settings = settings;
    this.registry = registry;
    this.today = LocalDate.ofInstant(now, ZoneOffset.UTC);
  }

  /** Empty when the base is of another registry. */
  Optional<Digest> inOwnRegistry() {
    return isInOwnRegistry() ? Optional.of(ownManifest()) : Optional.empty();
  }

  /** Empty when its registry does not say it. */
  Optional<Digest> find() throws IOException {
    var base = settings.base();
    if (isInOwnRegistry()) {
      return Optional.of(ownManifest());
    }
    if (base.isPinned()) {
      return Optional.of(new Digest(base.selector()));
    }
    var known = answerOf(today);
    if (known.isPresent()) {
      return known;
    }
    var asked = ask();
    if (asked.isPresent()) {
      tagOf(today)
          .ifPresent(
              tag ->
                  new CacheRecords(registry).store(tag, TYPE, Map.of(DIGEST, asked.get().value())));
      return asked;
    }
    return IntStream.rangeClosed(1, MOST_DAYS)
        .mapToObj(days -> answerOf(today.minusDays(days)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<Digest> answerOf(LocalDate day) {
    return tagOf(day)
        .map(tag -> new CacheRecords(registry).load(tag, MOST_RECORD_BYTES).get(DIGEST))
        .map(Digest::new);
  }

  private Optional<Reference> tagOf(LocalDate day) {
    var key = CacheKey.hash("base " + settings.base() + " " + day);
    return settings.cache().map(cache -> cache.with(key.hex()));
  }

  private Optional<Digest> ask() throws IOException {
    var base = settings.base();
    var transports =
        settings.transport() == Transport.TLS
            ? List.of(Transport.TLS)
            : List.of(Transport.TLS, Transport.PLAIN);
    for (var transport : transports) {
      try (var foreign =
          new RegistryClient(
              RegistryHost.of(base.host()),
              settings.place().credentialsFor(base.host()),
              transport)) {
        return Optional.of(foreign.manifest(base).digest());
      } catch (RegistryFault unknown) {
        // Jib will say it, in a moment, if it matters.
      }
    }
    return Optional.empty();
  }

  private boolean isInOwnRegistry() {
    return settings.base().host().equals(settings.target().host());
  }

  private Digest ownManifest() {
    return new BaseImage(registry, settings.base(), Architecture.ofThisMachine()).digest();
  }
}
