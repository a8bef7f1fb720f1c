package network.mandala.activator;

import static network.mandala.activator.AccessRig.MEMBERS;
import static network.mandala.activator.AccessRig.TOKEN;
import static network.mandala.activator.AccessRig.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessPolicy;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens to open connections when the credential that opened them ends. */
class EndedCredentialsIT {
  private static final Duration PAST_THE_CACHE = Duration.ofSeconds(6);

  @AutoClose private final AccessRig rig = new AccessRig(MEMBERS);
  private final WebSocketClient client = rig.vertx.createWebSocketClient();
  private final List<String> heard = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "Authorization, Bearer mt_good, mt_good",
    "Cookie, mandala-access=signed-in, signed-in"
  })
  void aMembersWebSocketLastsAsLongAsItsCredential(String header, String value, String credential)
      throws Exception {
    var socket = open(MEMBERS, header, value);

    awaitAnotherCheck();
    socket.writeTextMessage("still there");
    until(() -> heard.contains("still there"));
    rig.bridge.members.remove(credential);
    rig.now = rig.now.plus(PAST_THE_CACHE);

    until(() -> rig.openRequests() == 0 && heard.size() == 2);
    assertThat(heard).containsExactly("still there", "closed");
  }

  @Test
  void aPaidWebSocketEndsWithItsKeyAndIsChargedOnce() throws Exception {
    open(AccessRig.priced(10), "Authorization", "Bearer mk_good");

    awaitAnotherCheck();
    assertThat(heard).isEmpty();
    rig.bridge.members.remove("mk_good");
    rig.now = rig.now.plus(PAST_THE_CACHE);

    until(() -> heard.contains("closed"));
    AccessRig.until(() -> rig.bridge.earned.get() == 10);
    assertThat(rig.bridge.received(AccessApi.Reserve.class)).hasSize(1);
  }

  @Test
  void aStreamOutlastsAShortOutageOfTheBridgeAndIsCutInALongOne() throws Exception {
    rig.program = request -> request.response().setChunked(true).writeHead();

    var caller = rig.connect().send("GET /events", TOKEN);
    var stream = rig.nextArrived();
    assertThat(caller.head().status()).isEqualTo(200);
    rig.bridge.failing.add(AccessApi.IDENTIFY);
    rig.now = rig.now.plus(PAST_THE_CACHE);
    until(() -> rig.bridge.failed.get() >= 2);
    stream.response().write("data: 1\n\n");
    assertThat(caller.chunk()).asString().isEqualTo("data: 1\n\n");

    rig.now = rig.now.plus(Duration.ofMinutes(1));

    until(() -> rig.openRequests() == 0);
    assertThatThrownBy(caller::chunk).isInstanceOf(IOException.class);
  }

  private WebSocket open(AccessPolicy policy, String header, String value) throws Exception {
    rig.agents.put("127.0.0.1", AccessRig.agent("chat", policy));
    rig.program =
        request ->
            request
                .toWebSocket()
                .onSuccess(socket -> socket.textMessageHandler(socket::writeTextMessage));
    var options = new WebSocketConnectOptions().setHost("127.0.0.1").setPort(rig.proxy().port());
    return client
        .webSocket()
        .textMessageHandler(heard::add)
        .closeHandler(_ -> heard.add("closed"))
        .connect(options.addHeader(header, value))
        .await();
  }

  private void awaitAnotherCheck() {
    int before = rig.bridge.received(AccessApi.Identify.class).size();
    rig.now = rig.now.plus(PAST_THE_CACHE);
    until(() -> rig.bridge.received(AccessApi.Identify.class).size() > before);
  }
}
