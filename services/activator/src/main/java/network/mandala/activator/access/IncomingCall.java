package network.mandala.activator.access;

import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessApi.Credit;
import network.mandala.access.AccessRequest;
import network.mandala.proxy.ClientCall;
import network.mandala.proxy.HttpHead;

/** A call as the checks of access read it. */
final class IncomingCall {
  /** Of all headers but a wallet's payment. */
  private static final int MAX_HEADER_BYTES = HttpHead.LARGEST;

  private final ClientCall client;
  private final AccessRequest head;
  private int headerBytes;

  IncomingCall(ClientCall client) {
    this.client = client;
    var sent = client.head();
    head =
        new AccessRequest(
            sent.method(), sent.target(), client.authority(), client.headers()::getAll);
    for (var header : client.headers()) {
      headerBytes += header.getKey().length() + header.getValue().length();
    }
    if (headerBytes > MAX_HEADER_BYTES) {
      // The parser of a connection keeps the room that its largest head took.
      client.closeAfterAnswer();
    }
  }

  /** Why it cannot be passed on, whatever the agent. */
  Optional<Refusal> fault() {
    var fault = client.fault();
    if (fault.isPresent()) {
      return malformed(fault.get().code(), fault.get().text());
    }
    if (!head.hasValidTarget()) {
      return malformed(400, "the request's target must be a path that begins with a slash");
    }
    if (headerBytes - head.header("x-bsv-payment").length() > MAX_HEADER_BYTES) {
      return malformed(431, "the headers are larger than " + MAX_HEADER_BYTES + " bytes");
    }
    return Optional.empty();
  }

  private Optional<Refusal> malformed(int status, String text) {
    client.closeAfterAnswer();
    return Optional.of(Refusal.of(Outcome.MALFORMED, status, text));
  }

  ClientCall client() {
    return client;
  }

  AccessRequest head() {
    return head;
  }

  /** Its members are empty where the request lacks their headers. */
  Credit payment() {
    return new Credit(head.header("x-bsv-auth-identity-key"), head.header("x-bsv-payment"));
  }

  int headerBytes() {
    return headerBytes;
  }

  /** The last one that was forwarded, since a caller can make up those before it. */
  String clientAddress() {
    var all = String.join(",", head.headers().apply("x-forwarded-for"));
    var last = all.substring(all.lastIndexOf(',') + 1).strip();
    return last.isEmpty() || last.length() > 64 ? client.peer().getHostAddress() : last;
  }

  /** The client's address; of IPv6 its /64, since whoever has one address there has all. */
  String clientNetwork() {
    var address = clientAddress();
    var bytes = NetUtil.createByteArrayFromIpAddressString(address);
    return bytes == null || bytes.length == 4 || address.contains(".")
        ? address
        : HexFormat.of().formatHex(bytes, 0, 8);
  }

  boolean isWebSocket() {
    return client.head().has("upgrade") && head.isWebSocket();
  }

  /** An answer of the proxy's own, or an abort if another has begun. */
  void send(Answer answer, List<HttpHead.Field> more) {
    var headers = new ArrayList<>(AnswerHeaders.ofProxy(answer, head));
    headers.addAll(more);
    client.send(answer.status(), headers, answer.body() == null ? new byte[0] : answer.body());
  }
}
