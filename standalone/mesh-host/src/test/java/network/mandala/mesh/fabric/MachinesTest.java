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
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.fuzz.Mutations;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.InvalidMessage;
import network.mandala.mesh.message.Issued;
import network.mandala.mesh.message.Message;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
        List.of(new Issued(new Message.Plan("billing", digit.repeat(64), 2, 4, 0), at)),
        List.of(new Message.Endpoint("billing", URI.create("http://192.0.2.1:8080/billing"), "a")),
        Map.of("billing", 1));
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
