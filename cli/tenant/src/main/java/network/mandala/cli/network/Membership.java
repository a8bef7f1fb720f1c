package network.mandala.cli.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.network.LocalPeer;
import network.mandala.network.message.MessageType;
import network.mandala.p2p.Host;
import network.mandala.p2p.HostEvent;
import network.mandala.p2p.HostSettings;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.P2pProcess;
import network.mandala.p2p.P2pProgram;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.text.PlainText;

/** A command's time as a peer. It dials others, and listens on no port. */
final class Membership implements AutoCloseable {
  private static final int MAX_PEERS = 50;
  private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration MDNS_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration HEARTBEAT = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final Route route;
  private final RememberedPeers remembered;
  private final LocalPeer peer;

  /** By address. */
  private final Map<String, String> dialErrors = new ConcurrentHashMap<>();

  private Membership(Route route, Path keyFile, RememberedPeers remembered) throws IOException {
    this.route = route;
    this.remembered = remembered;
    var key = KeyFile.loadOrCreate(keyFile);
    var host = start(route, keyFile);
    try {
      host.onEvent(
          event -> {
            if (event instanceof HostEvent.DialFailed(var address, var error)) {
              dialErrors.put(address, error);
            }
          });
      this.peer = LocalPeer.join(host, key, Clock.systemUTC());
    } catch (RuntimeException e) {
      host.close();
      throw e;
    }
  }

  /** Takes the first route on which a peer answers. */
  static Membership join(
      List<Route> routes, Path keyFile, RememberedPeers remembered, Console console)
      throws InterruptedException {
    var tried = new ArrayList<String>();
    for (var route : routes) {
      try {
        var member = new Membership(route, keyFile, remembered);
        if (member.awaitPeerOrLeave()) {
          console.progress("found the network " + route.words());
          return member;
        }
        tried.add(route.words() + member.firstDialError());
      } catch (IOException | UncheckedIOException e) {
        throw new Failure("cannot join the network: " + e.getMessage(), e);
      }
    }
    throw new Failure(
        "no peer %s: name one that runs with --bootstrap /ip4/HOST/tcp/PORT or a provider's URL, or start one here with mvp-node"
            .formatted(tried.isEmpty() ? "is known" : "answers " + String.join(" or ", tried)));
  }

  private static Host start(Route route, Path keyFile) throws IOException {
    return P2pProcess.start(
        new HostSettings(
            P2pProgram.find(),
            keyFile,
            List.of(),
            List.of(),
            route.addresses(),
            route.isMdns(),
            false,
            MAX_PEERS,
            DIAL_TIMEOUT,
            HEARTBEAT));
  }

  private boolean awaitPeerOrLeave() throws InterruptedException {
    var deadline = peer.clock().instant().plus(route.isMdns() ? MDNS_TIMEOUT : JOIN_TIMEOUT);
    boolean isJoined = false;
    try {
      do {
        isJoined = peer.awaitPeer(MessageType.WORK_OFFER, POLL_INTERVAL);
      } while (!isJoined && !allDialsFailed() && peer.clock().instant().isBefore(deadline));
      return isJoined;
    } finally {
      if (!isJoined) {
        peer.host().close();
      }
    }
  }

  private boolean allDialsFailed() {
    return !route.isMdns() && dialErrors.size() >= route.addresses().size();
  }

  private String firstDialError() {
    return dialErrors.values().stream()
        .findFirst()
        .map(error -> " (" + PlainText.line(error) + ")")
        .orElse("");
  }

  LocalPeer peer() {
    return peer;
  }

  /** Remembers the peers for next time. */
  @Override
  public void close() {
    try (var host = peer.host()) {
      var answered =
          route.addresses().stream().filter(address -> !dialErrors.containsKey(address)).toList();
      remembered.save(answered, host.peers());
    } catch (UncheckedIOException _) {
      // The host has ended, so the peers of last time stay.
    }
  }
}
