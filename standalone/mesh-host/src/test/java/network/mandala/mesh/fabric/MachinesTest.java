package network.mandala.mesh.fabric;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.fuzz.Mutations;
import network.mandala.mesh.agent.Load;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.InvalidMessage;
import network.mandala.mesh.message.Issued;
import network.mandala.mesh.message.Message;
import network.mandala.mesh.message.Messages;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MachinesTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final PeerId FRIEND = PeerId.ofPublicKey("11".repeat(32));
  private static final PeerId STRANGER = PeerId.ofPublicKey("22".repeat(32));

  @TempDir private Path folder;
  private final List<String> printed = new ArrayList<>();
  private Instant now = START;

  private Machines trusting(PeerId peer) throws IOException {
    return new Machines(Set.of(peer), folder, () -> now, new Log(printed::add, Clock.systemUTC()));
  }

  private static Announcement announcement(int second, String digit) {
    var at = START.plusSeconds(second);
    return new Announcement(
        at,
        InetAddress.ofLiteral("192.0.2.1"),
        List.of(
            new Issued(new Message.Plan("billing", digit.repeat(64), 2, 4, 0), at, "f".repeat(64))),
        List.of(new Message.Endpoint("billing", URI.create("http://192.0.2.1:8080/billing"), "a")),
        Map.of("billing", 1),
        Map.of("billing", new Load(1, 95, 3)),
        Peer.Kind.ISOLATING,
        List.of("billing"));
  }

  @Test
  void aStrangerIsIgnoredAndNamedOnce() throws IOException {
    var machines = trusting(FRIEND);

    assertThat(machines.receive(STRANGER, announcement(0, "a").bytes())).isEqualTo(Verdict.IGNORE);
    assertThat(machines.receive(STRANGER, announcement(1, "a").bytes())).isEqualTo(Verdict.IGNORE);

    assertThat(machines.alive()).isEmpty();
    assertThat(machines.messages()).isEmpty();
    assertThat(printed).singleElement().asString().contains(STRANGER.text(), "-trust-peer");
  }

  @Test
  void aReplayBringsNoEarlierPlanBackEvenAfterARestart() throws IOException {
    var machines = trusting(FRIEND);
    assertThat(machines.receive(FRIEND, announcement(0, "a").bytes())).isEqualTo(Verdict.ACCEPT);
    assertThat(machines.receive(FRIEND, announcement(1, "b").bytes())).isEqualTo(Verdict.ACCEPT);

    for (var each : List.of(machines, trusting(FRIEND))) {
      assertThat(each.receive(FRIEND, announcement(0, "a").bytes())).isEqualTo(Verdict.IGNORE);
      assertThat(each.messages()).isEqualTo(announcement(1, "b").messages());
    }
    assertThat(trusting(FRIEND).alive()).isEmpty();
    assertThat(trusting(STRANGER).messages()).isEmpty();
  }

  @Test
  void endpointsExpireDespiteReplaysAndPlansStay() throws IOException {
    var machines = trusting(FRIEND);
    machines.receive(FRIEND, announcement(0, "a").bytes());

    now = START.plusSeconds(9);
    machines.receive(FRIEND, announcement(0, "a").bytes());
    assertThat(machines.alive()).containsEntry(FRIEND, announcement(0, "a"));
    now = START.plusSeconds(11);

    assertThat(machines.alive()).isEmpty();
    assertThat(machines.messages()).hasSize(1);
  }

  @Test
  void whatIsOldOrFromTheFutureDoesNotCount() throws IOException {
    var machines = trusting(FRIEND);

    machines.receive(FRIEND, announcement(-31, "a").bytes());
    machines.receive(FRIEND, announcement(31, "a").bytes());
    machines.receive(FRIEND, announcement(3600, "a").at(START).bytes());

    assertThat(machines.messages()).isEmpty();
    assertThat(String.join("\n", printed)).contains("Set both clocks", "in the future");
  }

  @Test
  void aMachineOfAnOlderVersionCountsAndKeepsItsAppsFromScaling() throws IOException {
    var machines = trusting(FRIEND);
    var older =
        """
        {"sentAtMs":1767225600000,"address":"192.0.2.1","messages":[{"issuedAtMs":1767225600000,
        "message":{"appName":"billing","digest":"%s","min":2,"max":4,"port":0}}],
        "endpoints":[],"instances":{"billing":1}}
        """;

    machines.receive(FRIEND, older.replace("%s", "a".repeat(64)).getBytes(UTF_8));

    assertThat(trusting(FRIEND).messages())
        .containsExactly(new Issued(new Message.Plan("billing", "a".repeat(64), 2, 4, 0), START));
    assertThat(machines.findLoads("billing")).isEmpty();
    assertThat(machines.findLoads("other")).contains(List.of());
    machines.receive(FRIEND, announcement(1, "a").bytes());
    assertThat(machines.findLoads("billing")).contains(List.of(new Load(1, 95, 3)));
  }

  @ParameterizedTest
  @CsvSource({"OLDER, 1, 1", "NOT_ISOLATING, 3, 0", "ISOLATING, 3, 0"})
  void anOlderMachineIsNamedOnceAndItsSingleInstanceNeverGrows(
      Peer.Kind kind, int max, int warnings) throws IOException {
    var machines = trusting(FRIEND);
    var plan = new Issued(new Message.Plan("a", "a".repeat(64), 1, 3, 0), START);
    var heard =
        new Announcement(
            START,
            InetAddress.getLoopbackAddress(),
            List.of(plan),
            List.of(),
            Map.of(),
            Map.of(),
            kind,
            List.of());

    machines.receive(FRIEND, heard.bytes());
    machines.receive(FRIEND, heard.at(START.plusSeconds(1)).bytes());

    for (var each : List.of(machines, trusting(FRIEND))) {
      assertThat(each.messages())
          .map(Issued::message)
          .containsExactly(new Message.Plan("a", "a".repeat(64), 1, max, 0));
    }
    assertThat(machines.peers()).containsExactly(new Peer(FRIEND.text(), kind));
    assertThat(printed).filteredOn(it -> it.contains("without their files")).hasSize(warnings);
  }

  @Test
  void theLargestAnnouncementFitsIntoOneGossipMessage() {
    var ip = "2001:db8" + ":ffff".repeat(6);
    var digest = "a".repeat(64);
    int most = Messages.MAX_INSTANCES;
    var all =
        new Announcement(
            START,
            InetAddress.ofLiteral(ip),
            new ArrayList<>(),
            new ArrayList<>(),
            new HashMap<>(),
            new HashMap<>(),
            Peer.Kind.NOT_ISOLATING,
            new ArrayList<>());
    for (int i = 0; i < Messages.MAX_APPS; i++) {
      var app = "%063d".formatted(i);
      var budget = new Message.Budget(app, most, Messages.MAX_CPU_MILLI, Messages.MAX_MEMORY_MB);
      all.messages()
          .add(new Issued(new Message.Plan(app, digest, most, most, 65535), START, digest));
      all.messages().add(new Issued(budget, START));
      all.endpoints()
          .add(
              new Message.Endpoint(
                  app, URI.create("http://[" + ip + "]:65535/" + app), FRIEND.text()));
      all.failing().add(app);
      all.instances().put(app, 100);
      all.loads().put(app, new Load(100, 999_900, most));
    }

    assertThat(all.bytes().length).isLessThan(63 * 1024);
  }

  static List<String> inputs() {
    return List.of(new String(announcement(0, "a").bytes(), UTF_8));
  }

  @MethodSource("inputs")
  @FuzzTest
  void anAnnouncementIsRefusedOrReadTheSameAgain(@NotNull String text) {
    Announcement read;
    try {
      read = Announcement.parse(text.getBytes(UTF_8));
    } catch (InvalidMessage _) {
      return;
    }
    assertThat(Announcement.parse(read.bytes())).isEqualTo(read);
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::anAnnouncementIsRefusedOrReadTheSameAgain);
  }
}
