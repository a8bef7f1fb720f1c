package network.mandala.activator.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import network.mandala.access.AccessHeaders;
import network.mandala.proxy.Forwarding;
import network.mandala.proxy.HttpHead;
import network.mandala.proxy.HttpHead.Field;

/** The heads of a request and its answer as they are passed on. Trailers never are. */
final class ForwardedHeads {

  /**
   * Dropped, or set anew. Only WebSockets are upgraded: within another protocol, such as h2c, a
   * caller could ask for any path.
   */
  private static final Set<String> OF_ONE_HOP =
      Set.of(
          "host",
          "content-length",
          "transfer-encoding",
          "te",
          "trailer",
          "upgrade",
          "http2-settings",
          "expect");

  private ForwardedHeads() {}

  static HttpHead request(IncomingCall call, Grant grant) {
    var head = call.head();
    var fields = new ArrayList<Field>();
    fields.add(new Field("Host", head.authority()));
    // Programs read one Cookie header, and a caller may send several.
    var cookies = new StringJoiner("; ");
    for (var field : call.client().head().without(ForwardedHeads::isOfOneHop).fields()) {
      var value = AccessHeaders.toAgent(field.name(), field.value());
      if (value.isPresent() && field.is("cookie")) {
        cookies.add(value.get());
      } else if (value.isPresent() && !(grant.isSigned() && field.is("accept-encoding"))) {
        fields.add(new Field(field.name(), value.get()));
      }
    }
    if (cookies.length() > 0) {
      fields.add(new Field("Cookie", cookies.toString()));
    }
    if (head.header("x-forwarded-for").isEmpty()) {
      fields.add(new Field("X-Forwarded-For", call.client().peer().getHostAddress()));
    }
    if (grant.caller() != null) {
      fields.add(new Field(AccessHeaders.CALLER, grant.caller()));
    }
    if (grant.isPaid()) {
      fields.add(new Field(AccessHeaders.PAID_SATOSHIS, Long.toString(grant.heldSatoshis())));
    }
    fields.addAll(framing(call, grant));
    return new HttpHead(head.method(), head.target(), fields);
  }

  private static List<Field> framing(IncomingCall call, Grant grant) {
    var length = call.head().header("content-length");
    if (grant.isSigned()) {
      // A client verifies the answer's signature after it has decompressed the body.
      var plain = new Field("Accept-Encoding", "identity");
      return call.client().head().hasBody() || !length.isEmpty()
          ? List.of(plain, new Field("Content-Length", Integer.toString(grant.signedBody().length)))
          : List.of(plain);
    }
    if (call.isWebSocket()) {
      return List.of(new Field("Upgrade", "websocket"));
    }
    if (!length.isEmpty() && call.head().header("transfer-encoding").isEmpty()) {
      return List.of(new Field("Content-Length", length));
    }
    return call.client().head().hasBody()
        ? List.of(new Field("Transfer-Encoding", "chunked"))
        : List.of();
  }

  static Forwarding.Reply answer(Forwarding.Reply reply) {
    var head =
        reply
            .head()
            .without(field -> isOfOneHop(field) && !field.is("content-length"))
            .without(field -> !AccessHeaders.reachesCaller(field.name(), field.value()));
    return reply.withHead(
        reply.status() == 101 ? head.without("content-length").plus("Upgrade", "websocket") : head);
  }

  private static boolean isOfOneHop(Field field) {
    return OF_ONE_HOP.contains(field.name().toLowerCase(Locale.ROOT));
  }
}
