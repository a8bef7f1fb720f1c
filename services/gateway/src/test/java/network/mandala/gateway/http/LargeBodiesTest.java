package network.mandala.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import network.mandala.runtime.http.HttpSettings;
import org.junit.jupiter.api.Test;

class LargeBodiesTest {
  private static final String SIX_MEBIBYTES = data(6);

  private static final HttpSettings SETTINGS = HttpSettings.standard("localhost", 0);

  private final List<String> opened = new CopyOnWriteArrayList<>();
  private LargeBodies bodies = new LargeBodies(SETTINGS, 230 << 20, Duration.ofMinutes(1));

  @Test
  void aBodyWaitsUnreadForItsProjectsShareWhileAnotherProjectGoesAhead() {
    try (var first = body(SIX_MEBIBYTES)) {
      first.read("a");
      startWaiting("a", "second");
      startWaiting("a", "third");

      read("b", "other");

      assertThat(opened).containsExactly("other");
    }
    await().until(() -> opened.size() == 3);
    assertThat(opened).containsExactly("other", "second", "third");
  }

  @Test
  void aBodyThatWaitsForItsProjectsShareHoldsUpNoProjectThatHoldsMore() {
    try (var ofA = body(data(4));
        var ofB = body(data(5));
        var moreOfB = body(data(2))) {
      ofA.read("a");
      ofB.read("b");
      startWaiting("a", "second");

      assertThat(moreOfB.read("b")).isEqualTo(data(2));
      assertThat(opened).isEmpty();
    }
    await().until(() -> opened.size() == 1);
  }

  @Test
  void theProjectThatHoldsLeastGoesNext() {
    try (var ofA = body(" ".repeat(1 << 20));
        var ofB = body(SIX_MEBIBYTES);
        var ofC = body(SIX_MEBIBYTES)) {
      ofA.read("a");
      ofB.read("b");
      ofC.read("c");
      try (var ofD = body(SIX_MEBIBYTES)) {
        ofD.read("d");
        startWaiting("a", "busy");
        startWaiting("e", "idle");
      }

      await().until(() -> opened.size() == 2);
      assertThat(opened).containsExactly("idle", "busy");
    }
  }

  @Test
  void aProjectLeavesPlacesInTheQueueForOthers() {
    try (var ofA = body(SIX_MEBIBYTES);
        var ofB = body(SIX_MEBIBYTES)) {
      ofA.read("a");
      ofB.read("b");
      IntStream.range(0, 64).forEach(_ -> startWaiting("a", "queued"));

      assertThatThrownBy(() -> read("a", "refused")).hasMessage("too-many-large-bodies");
      startWaiting("b", "queued");
    }
    await().until(() -> opened.size() == 65);
  }

  @Test
  void aBodyThatWaitedTooLongIsRefusedAndHoldsNothing() {
    bodies = new LargeBodies(SETTINGS, 230 << 20, Duration.ofMillis(1));
    try (var first = body(SIX_MEBIBYTES)) {
      first.read("a");

      assertThatThrownBy(() -> read("a", "late")).hasMessage("too-many-large-bodies");
      assertThatThrownBy(() -> read("a", "later")).hasMessage("too-many-large-bodies");
    }
    read("a", "next");
    assertThat(opened).containsExactly("next");
  }

  @Test
  void aBodyWhoseClientHasLeftIsIncomplete() {
    var cutOff =
        new InputStream() {
          @Override
          public int read() {
            throw new IllegalStateException("the server's own exception at the end of its input");
          }

          @Override
          public int read(byte[] buffer, int offset, int length) {
            return read();
          }
        };

    assertThatThrownBy(() -> bodies.of(() -> cutOff, 6 << 20).read("a"))
        .hasMessage("incomplete-body");
  }

  @Test
  void olderDataIsDroppedAndTextStaysAsItWas() {
    var text = "\"ä \\\" \\\\\",\"" + "ü ".repeat(300) + "\",";

    var read = body("[" + text + SIX_MEBIBYTES + "," + text + SIX_MEBIBYTES + "]").read("a");

    assertThat(read.replace(SIX_MEBIBYTES, "kept"))
        .isEqualTo("[" + text + "\"" + InlineData.DROPPED + "\"," + text + "kept]");
  }

  private static String data(int mebibytes) {
    return "\"" + "A".repeat(mebibytes << 20) + "\"";
  }

  private void startWaiting(String project, String name) {
    var thread = Thread.ofVirtual().start(() -> read(project, name));
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.TIMED_WAITING);
  }

  /** Takes and returns the share of six mebibytes. */
  private void read(String project, String name) {
    Supplier<InputStream> stream =
        () -> {
          opened.add(name);
          return InputStream.nullInputStream();
        };
    try (var body = bodies.of(stream, 6 << 20)) {
      body.read(project);
    }
  }

  private LargeBodies.Unread body(String json) {
    var bytes = json.getBytes(StandardCharsets.UTF_8);
    return bodies.of(() -> new ByteArrayInputStream(bytes), bytes.length);
  }
}
