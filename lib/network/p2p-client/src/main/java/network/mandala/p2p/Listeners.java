package network.mandala.p2p;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import network.mandala.text.PlainText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events in order, on a thread of its own, so that a listener may call the host. A new
 * listener first gets the events that still hold, since the host dials before anybody can listen.
 */
final class Listeners implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("p2p-events").factory());

  // Only that thread uses these.
  private final List<Consumer<HostEvent>> listeners = new ArrayList<>();
  private final Map<PeerId, List<HostEvent>> byPeer = new LinkedHashMap<>();
  private final Map<String, HostEvent> unheardFailures = new LinkedHashMap<>();

  void add(Consumer<HostEvent> listener) {
    inOrder(
        () -> {
          listeners.add(listener);
          unheardFailures.values().forEach(event -> deliver(listener, event));
          unheardFailures.clear();
          byPeer.values().forEach(events -> events.forEach(event -> deliver(listener, event)));
        });
  }

  void publish(JsonNode line) {
    var peer = line.path("peer").asText();
    switch (line.path("type").asText()) {
      case "dialFailed" ->
          publish(
              new HostEvent.DialFailed(
                  line.path("address").asText(), PlainText.excerpt(line.path("error").asText())));
      case String _ when !PeerId.isValid(peer) -> {}
      case "connected" -> publish(new HostEvent.Connected(new PeerId(peer)));
      case "disconnected" -> publish(new HostEvent.Disconnected(new PeerId(peer)));
      case "joined" -> publish(new HostEvent.Joined(new PeerId(peer), line.path("topic").asText()));
      default -> {} // of a newer program
    }
  }

  private void publish(HostEvent event) {
    inOrder(
        () -> {
          remember(event);
          listeners.forEach(listener -> deliver(listener, event));
        });
  }

  private void remember(HostEvent event) {
    switch (event) {
      case HostEvent.Connected(var peer) -> byPeer.put(peer, new ArrayList<>(List.of(event)));
      case HostEvent.Joined(var peer, var _) -> byPeer.get(peer).add(event);
      case HostEvent.Disconnected(var peer) -> byPeer.remove(peer);
      case HostEvent.DialFailed(var address, var _) -> {
        if (listeners.isEmpty()) {
          unheardFailures.put(address, event);
        }
      }
    }
  }

  private void deliver(Consumer<HostEvent> listener, HostEvent event) {
    try {
      listener.accept(event);
    } catch (RuntimeException e) {
      if (!thread.isShutdown()) {
        LOG.error("A listener failed on {}", event, e);
      }
    }
  }

  private void inOrder(Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException _) {
      // The host has ended.
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
