package network.mandala.network.directory;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.mandala.http.Json;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.message.Announce;
import network.mandala.network.message.InvalidMessage;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.Message;
import network.mandala.network.message.MessageReader;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.Receipt;
import network.mandala.network.message.WorkOffer;
import network.mandala.network.query.FanOut;
import network.mandala.network.query.QueryClient;
import network.mandala.network.query.QueryServer;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects announcements and acknowledgments, in bounded memory. What it passes on is signed by its
 * authors, so the peer that is asked can leave things out but not change them. Thread-safe.
 */
public final class Directory {
  /** How long a peer is listed after its last announcement. */
  public static final Duration LIFETIME = Duration.ofMinutes(2);

  private static final Logger log = LoggerFactory.getLogger(Directory.class);
  private static final int MAX_CHARACTERS_PER_KIND = 8 << 20;
  private static final int ENTRY_OVERHEAD = 500;
  private static final int PEERS_ASKED = 3;
  private static final int PAYERS_SHARED = 10;
  private static final int MAX_SHARED = 500;
  private static final int MAX_SHARED_BYTES = Host.MAX_FRAME_BYTES / 2 - 1024;
  private static final int MAX_ACKNOWLEDGMENT_CHARACTERS = 4096;

  private record Customer(PeerId provider, PeerId payer) {}

  /** As text, because a tree of a stranger's JSON can be many times its size. */
  private record Acknowledged(Instant at, String json) {}

  private final Cache<PeerId, Announce> peers =
      bounded(LIFETIME, announce -> announce.toString().length());
  private final Cache<PeerId, ProviderAnnouncement> providers =
      bounded(MessageReader.MAX_AGE, provider -> 2 * provider.json().length());

  /** The first acknowledgment of each payer. */
  private final Cache<Customer, Acknowledged> acknowledgments =
      bounded(Duration.ofDays(90), it -> it.json().length());

  private final Host host;
  private final Clock clock;
  private final Sightings sightings;

  public Directory(Host host, Clock clock) {
    this.host = host;
    this.clock = clock;
    this.sightings = new Sightings(clock);
  }

  private static <K, V> Cache<K, V> bounded(Duration lifetime, Function<V, Integer> characters) {
    return Caffeine.newBuilder()
        .maximumWeight(MAX_CHARACTERS_PER_KIND)
        .<K, V>weigher((_, value) -> ENTRY_OVERHEAD + characters.apply(value))
        .expireAfterWrite(lifetime)
        .build();
  }

  /** Remembers a message, if it is of a kind that the directory keeps. */
  public void add(Message message) {
    switch (message) {
      case Announce announce -> peers.put(announce.author(), announce);
      case ProviderAnnouncement provider -> {
        if (isCurrent(provider)) {
          sightings.record(provider.author());
          providers
              .asMap()
              .merge(
                  provider.author(),
                  provider,
                  (old, next) -> next.issuedAt().isBefore(old.issuedAt()) ? old : next);
        }
      }
      case Acknowledgment acknowledgment -> addAcknowledgment(acknowledgment);
      case WorkOffer _, JobClaim _, Receipt _ -> {}
    }
  }

  private void addAcknowledgment(Acknowledgment acknowledgment) {
    var entry = new Acknowledged(acknowledgment.at(), acknowledgment.json());
    if (acknowledgment.receipt().isCompleted()
        && !acknowledgment.provider().equals(acknowledgment.author())
        && entry.json().length() <= MAX_ACKNOWLEDGMENT_CHARACTERS) {
      acknowledgments
          .asMap()
          .merge(
              new Customer(acknowledgment.provider(), acknowledgment.author()),
              entry,
              (old, next) -> next.at().isBefore(old.at()) ? next : old);
    }
  }

  private boolean isCurrent(ProviderAnnouncement provider) {
    var now = clock.instant();
    return provider.expiresAt().isAfter(now)
        && provider.issuedAt().isAfter(now.minus(MessageReader.MAX_AGE))
        && provider.issuedAt().isBefore(now.plus(MessageReader.MAX_CLOCK_SKEW));
  }

  /** The peers that announced themselves lately, by name. */
  public List<Announce> peers() {
    return peers.asMap().values().stream()
        .sorted(Comparator.comparing(Announce::name).thenComparing(it -> it.author().text()))
        .toList();
  }

  /** The providers whose announcement has not expired, by name. */
  public List<ProviderAnnouncement> providers() {
    return providers.asMap().values().stream()
        .filter(this::isCurrent)
        .sorted(
            Comparator.comparing((ProviderAnnouncement it) -> it.offering().name())
                .thenComparing(it -> it.author().text()))
        .toList();
  }

  public Sightings sightings() {
    return sightings;
  }

  /** A snapshot; a provider without any is absent. */
  public Map<PeerId, Reputation> reputations() {
    var reputations = new HashMap<PeerId, Reputation>();
    acknowledgments
        .asMap()
        .forEach(
            (customer, entry) ->
                reputations.merge(
                    customer.provider(),
                    new Reputation(1, entry.at()),
                    (one, other) ->
                        new Reputation(
                            one.payers() + other.payers(),
                            Collections.min(List.of(one.since(), other.since())))));
    return reputations;
  }

  /** Answers {@code list_providers}: the providers, and some payers of each. */
  public ObjectNode share() {
    var current = providers();
    var places = new HashMap<PeerId, Integer>();
    current.forEach(provider -> places.put(provider.author(), PAYERS_SHARED));
    var sample = new ArrayList<String>();
    acknowledgments
        .asMap()
        .forEach(
            (customer, entry) -> {
              if (places.getOrDefault(customer.provider(), 0) > 0) {
                places.merge(customer.provider(), -1, Integer::sum);
                sample.add(entry.json());
              }
            });
    var response = QueryServer.response("provider_list");
    response.set("providers", fitting(current.stream().map(ProviderAnnouncement::json).toList()));
    return response.set("acknowledgments", fitting(sample));
  }

  /** A random choice if not all fit, so that no name can crowd out the others. */
  private static ArrayNode fitting(List<String> messages) {
    var shuffled = new ArrayList<>(messages);
    Collections.shuffle(shuffled);
    var array = Json.array();
    int bytes = 0;
    for (var message : shuffled) {
      int size = message.getBytes(StandardCharsets.UTF_8).length + 1;
      if (array.size() < MAX_SHARED && bytes + size <= MAX_SHARED_BYTES) {
        array.addRawValue(new RawValue(message));
        bytes += size;
      }
    }
    return array;
  }

  /** Asks some connected peers what they have collected. Returns how many answered. */
  public int refresh(Duration timeout) throws InterruptedException {
    var connected = new ArrayList<>(host.peers());
    connected.removeIf(
        peer -> !peer.topics().contains(MessageType.PROVIDER.topic()) || peer.score() < 0);
    Collections.shuffle(connected);
    var responses =
        FanOut.ask(
            connected.stream().limit(PEERS_ASKED).toList(),
            peer ->
                new QueryClient(host, peer.id(), List.of())
                    .ask(QueryClient.query("list_providers"), timeout));
    addAll(MessageType.PROVIDER, responses, "providers");
    addAll(MessageType.ACKNOWLEDGMENT, responses, "acknowledgments");
    return responses.size();
  }

  private void addAll(MessageType type, List<ObjectNode> responses, String member) {
    for (var message :
        responses.stream()
            .flatMap(response -> response.path(member).valueStream().limit(MAX_SHARED))
            .distinct()
            .toList()) {
      try {
        add(MessageReader.readSigned(type, message));
      } catch (InvalidMessage e) {
        log.debug("A peer passed on an invalid {}: {}", type.word(), e.getMessage());
      }
    }
  }
}
