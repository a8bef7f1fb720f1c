package network.mandala.p2p;

import static network.mandala.p2p.RequestFailed.Reason.NO_RESPONSE;
import static network.mandala.p2p.RequestFailed.Reason.UNREACHABLE;
import static network.mandala.p2p.RequestFailed.Reason.UNSUPPORTED;
import static network.mandala.p2p.testing.Hosts.PATIENCE;
import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestsIT extends HostFixture {
  private Host server;
  private Host client;

  @BeforeEach
  void start() throws IOException {
    server = hosts.aHost().start();
    client = hosts.aHost().listening().start();
  }

  @Test
  void dialsThePeerAndTellsTheHandlerWhoAsks() throws Exception {
    server.serve(ECHO, (peer, data) -> bytes(peer + " said " + text(data)));
    var addresses = List.of("nonsense", "x".repeat(3 << 20), server.addresses().getFirst());

    var response = client.request(server.id(), addresses, ECHO, bytes("hello"), PATIENCE);

    assertThat(text(response)).isEqualTo(client.id() + " said hello");
    assertThat(client.ping(server.id(), List.of(), PATIENCE)).isPositive();
  }

  @Test
  void carriesFramesFromEmptyToOneMebibyte() throws Exception {
    server.serve(ECHO, (_, data) -> data);
    var largest = new byte[Host.MAX_FRAME_BYTES];
    new Random(1).nextBytes(largest);

    assertThat(ask(client, new byte[0])).isEmpty();
    assertThat(ask(client, largest)).isEqualTo(largest);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ask(client, new byte[largest.length + 1]));
  }

  @Test
  void tellsWhyThereIsNoResponse() throws IOException {
    var other = hosts.aHost().start();
    assertFails(UNREACHABLE, () -> client.ping(other.id(), List.of(), PATIENCE));
    assertFails(UNREACHABLE, () -> client.ping(other.id(), server.addresses(), PATIENCE));
    var closed = hosts.aHost().refusingInbound().start();
    assertFails(
        UNREACHABLE,
        () -> client.request(closed.id(), closed.addresses(), ECHO, bytes("hello"), PATIENCE));
    assertFails(UNSUPPORTED, () -> ask(client, bytes("hello")));

    server.serve(ECHO, (_, data) -> new byte[Integer.parseInt(text(data))]);
    assertFails(NO_RESPONSE, () -> ask(client, bytes("makes the handler throw")));
    assertFails(NO_RESPONSE, () -> ask(client, bytes(String.valueOf(Host.MAX_FRAME_BYTES + 1))));

    var never = new CompletableFuture<byte[]>();
    server.serve(ECHO, (_, _) -> never.join());
    assertFails(
        NO_RESPONSE,
        () -> client.request(server.id(), List.of(), ECHO, bytes("hello"), Duration.ofMillis(200)));
    never.complete(new byte[0]);
  }

  @Test
  void makesAPeerWithManyRequestsWaitAndServesOthers() throws Exception {
    var running = new AtomicInteger();
    var release = new CompletableFuture<Void>();
    server.serve(
        ECHO,
        (peer, data) -> {
          if (peer.equals(client.id())) {
            running.incrementAndGet();
            release.join();
          }
          return data;
        });
    var responses = new ArrayList<Future<byte[]>>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 40; i++) {
        var data = bytes("request " + i);
        responses.add(threads.submit(() -> ask(client, data)));
      }
      try {
        eventually().until(() -> running.get() >= 16);

        assertThat(text(ask(hosts.aHost().start(), bytes("other")))).isEqualTo("other");
        assertThat(running).hasValue(16);
      } finally {
        release.complete(null);
      }
    }
    for (int i = 0; i < 40; i++) {
      assertThat(text(responses.get(i).get())).isEqualTo("request " + i);
    }
  }

  @Test
  void anInterruptEndsARequestButNoLocalCall() throws Exception {
    server.serve(ECHO, (_, data) -> data);

    Thread.currentThread().interrupt();
    assertThat(client.addresses()).isNotNull();
    assertThatExceptionOfType(InterruptedException.class)
        .isThrownBy(() -> ask(client, bytes("hello")));

    assertThat(Thread.interrupted()).isFalse();
    assertThat(text(ask(client, bytes("hello")))).isEqualTo("hello");
  }

  private byte[] ask(Host asking, byte[] data) throws Exception {
    return asking.request(server.id(), server.addresses(), ECHO, data, PATIENCE);
  }

  private static void assertFails(RequestFailed.Reason reason, ThrowingCallable call) {
    assertThatExceptionOfType(RequestFailed.class)
        .isThrownBy(call)
        .extracting(RequestFailed::reason)
        .isEqualTo(reason);
  }
}
