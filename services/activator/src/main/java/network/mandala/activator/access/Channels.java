package network.mandala.activator.access;

import io.netty.channel.Channel;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;

/** What the API of Vert.x lacks, from the Netty channel of an HTTP/1 connection. */
final class Channels {
  static final int READ_BYTES = 16 * 1024;

  private Channels() {}

  static Channel of(HttpConnection connection) {
    return ((ConnectionBase) connection).channelHandlerContext().channel();
  }

  /** Has an effect only before the first read. */
  static void readInSmallPieces(HttpConnection connection) {
    of(connection).config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(READ_BYTES));
  }

  /** Vert.x would first wait for the peer to take what was written, which it may never do. */
  static void abort(Channel channel) {
    var first = channel.pipeline().firstContext();
    if (first != null) {
      var _ = first.close();
    }
  }
}
