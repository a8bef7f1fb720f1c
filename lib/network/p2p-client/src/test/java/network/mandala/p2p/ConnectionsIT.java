package network.mandala.p2p;

import static network.mandala.p2p.testing.Hosts.PATIENCE;
import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.util.List;
import network.mandala.p2p.HostEvent.Connected;
import network.mandala.p2p.HostEvent.DialFailed;
import network.mandala.p2p.HostEvent.Disconnected;
import network.mandala.p2p.HostEvent.Joined;
import network.mandala.p2p.testing.Lan;
import org.junit.jupiter.api.Test;

class ConnectionsIT extends HostFixture {
  @Test
  void dialsBootstrapPeersWithAndWithoutIdAndByName() throws IOException {
    var bootstrap = hosts.aHost().start();
    var address = bootstrap.addresses().getFirst();

    var plain = hosts.aHost().dialing(address).start();
    var withId = hosts.aHost().dialing(address + "/p2p/" + bootstrap.id()).start();
    var named = hosts.aHost().dialing(address.replace("/ip4/127.0.0.1", "/dns4/localhost")).start();

    eventually()
        .untilAsserted(
            () ->
                assertThat(peersOf(bootstrap))
                    .containsExactlyInAnyOrder(plain.id(), withId.id(), named.id()));
  }

  @Test
  void refusesABootstrapPeerWithAnotherId() throws IOException {
    var impostor = hosts.aHost().start();
    var address = impostor.addresses().getFirst() + "/p2p/" + hosts.aHost().start().id();

    var host = hosts.aHost().dialing(address).start();
    var events = eventsOf(host);

    eventually().until(() -> !events.isEmpty());
    assertThat(events.getFirst())
        .isInstanceOfSatisfying(
            DialFailed.class, failure -> assertThat(failure.error()).contains("peer id mismatch"));
    assertThat(host.peers()).isEmpty();
  }

  @Test
  void tellsALateListenerWhoIsThere() throws IOException {
    var other = hosts.aHost().announcing("/ip4/127.0.0.7/tcp/7").start();
    var host = hosts.aHost().start();
    heardBy(host);
    heardBy(other);
    assertThat(other.addresses()).containsExactly("/ip4/127.0.0.7/tcp/7");
    ping(other, host);
    awaitJoined(host, other);

    var events = eventsOf(host);
    assertThat(host.peers().getFirst().addresses()).isEqualTo(other.addresses());
    other.close();

    eventually()
        .untilAsserted(
            () ->
                assertThat(events)
                    .containsExactly(
                        new Connected(other.id()),
                        new Joined(other.id(), TOPIC),
                        new Disconnected(other.id())));
  }

  @Test
  void redialsABootstrapPeerThatReturnsWithAnotherKey() throws IOException {
    try (var lan = new Lan()) { // where nothing else takes the port meanwhile
      var machine = lan.addMachine();
      var first = hosts.aHost().on(machine).start();
      var address = first.addresses().getFirst();
      var host = hosts.aHost().on(lan.addMachine()).dialing(address).start();
      var events = eventsOf(host);
      eventually().until(() -> events.contains(new Connected(first.id())));

      first.close();
      eventually()
          .until(
              () ->
                  events.getLast() instanceof DialFailed(var failed, var error)
                      && failed.equals(address)
                      && error.contains("connection refused"));
      var second = hosts.aHost().on(machine).listening(address).start();

      eventually().until(() -> events.contains(new Connected(second.id())));
    }
  }

  @Test
  void refusesStrangersWhenFullAndMakesRoomForItsOwnRequests() throws IOException {
    var bootstrap = hosts.aHost().start();
    var full = hosts.aHost().withMaxPeers(2).dialing(bootstrap).start();
    heardBy(full);
    var member = hosts.aHost().start();
    heardBy(member);
    var stranger = hosts.aHost().start();
    eventually().until(() -> peersOf(full).contains(bootstrap.id()));
    ping(member, full);

    assertThatExceptionOfType(RequestFailed.class)
        .isThrownBy(() -> stranger.ping(full.id(), full.addresses(), PATIENCE));
    assertThat(peersOf(full)).containsExactlyInAnyOrder(bootstrap.id(), member.id());

    ping(full, stranger);
    assertThat(peersOf(full)).containsExactlyInAnyOrder(bootstrap.id(), stranger.id());
  }

  @Test
  void dialsButIsNotDialedIfItRefusesInboundPeers() throws IOException {
    var closed = hosts.aHost().refusingInbound().start();
    var other = hosts.aHost().start();

    assertThatExceptionOfType(RequestFailed.class)
        .isThrownBy(() -> other.ping(closed.id(), closed.addresses(), PATIENCE));
    ping(closed, other);

    assertThat(peersOf(closed)).containsExactly(other.id());
  }

  @Test
  void noticesAPartitionAndGossipsAgainWhenItHeals() throws IOException {
    try (var lan = new Lan()) {
      var bootstrap = hosts.aHost().on(lan.addMachine()).start();
      var heardThere = heardBy(bootstrap);
      var machine = lan.addMachine();
      var host = hosts.aHost().on(machine).dialing(bootstrap).start();
      var heardHere = heardBy(host);
      awaitJoined(host, bootstrap);

      machine.partition();
      eventually().until(() -> host.peers().isEmpty());
      machine.heal();

      eventually()
          .until(
              () -> {
                host.publish(TOPIC, bytes("back"));
                bootstrap.publish(TOPIC, bytes("welcome"));
                return heardThere.contains("back") && heardHere.contains("welcome");
              });
    }
  }

  @Test
  void gossipsWithAPeerThatReturnsBeforeItsOldConnectionHasEnded() throws IOException {
    try (var lan = new Lan()) {
      var bootstrap = hosts.aHost().on(lan.addMachine()).start();
      heardBy(bootstrap);
      var machine = lan.addMachine();
      var returning = hosts.aHost().dialing(bootstrap);
      var before = returning.on(machine).start();
      heardBy(before);
      awaitJoined(bootstrap, before);
      machine.partition();
      before.close();

      var heard = heardBy(returning.on(lan.addMachine()).start());
      machine.heal(); // the next packet on the old connection is refused

      eventually()
          .until(
              () -> {
                bootstrap.publish(TOPIC, bytes("welcome"));
                return heard.contains("welcome");
              });
    }
  }

  @Test
  void findsPeersByMdnsUnlessItIsOff() throws IOException {
    try (var lan = new Lan()) {
      var hidden = hosts.aHost().on(lan.addMachine()).start();
      var machine = lan.addMachine();
      var first = hosts.aHost().withMdnsOn(machine).listening("/ip4/0.0.0.0/tcp/0").start();
      var onTheSameMachine =
          hosts.aHost().withMdnsOn(machine).listening("/ip4/127.0.0.1/tcp/0").start();
      var elsewhere = hosts.aHost().withMdnsOn(lan.addMachine()).start();

      eventually()
          .untilAsserted(
              () ->
                  assertThat(peersOf(first))
                      .containsExactlyInAnyOrder(onTheSameMachine.id(), elsewhere.id()));
      assertThat(hidden.peers()).isEqualTo(List.of());
    }
  }

  private static void ping(Host from, Host to) {
    eventually()
        .ignoreException(RequestFailed.class)
        .until(() -> from.ping(to.id(), to.addresses(), PATIENCE).isPositive());
  }
}
