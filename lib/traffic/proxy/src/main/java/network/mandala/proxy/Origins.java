package network.mandala.proxy;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;

/**
 * Opens HTTP/1.1 connections to the programs behind the proxy.
 *
 * <p>Outside the access proxy, each connection carries one request, so no request meets a
 * connection that a stopping pod is closing.
 */
public final class Origins {
  private static final int CONNECT_MILLIS = 2_000;

  /**
   * A request is lost if the program closes its connection as unused just then, and a paid one is
   * never sent again. Gunicorn does so after two seconds, and most others after five.
   */
  private static final int REUSE_MILLIS = 1_000;

  private final HttpClientAgent client;

  Origins(Vertx vertx, int mostRequests) {
    var options =
        new HttpClientOptions()
            .setConnectTimeout(CONNECT_MILLIS)
            .setIdleTimeout(Channels.IDLE_SECONDS)
            .setTcpKeepAlive(true)
            .setMaxChunkSize(Channels.READ_BYTES)
            .setMaxHeaderSize(HttpHead.LARGEST);
    var pool =
        new PoolOptions()
            .setHttp1MaxSize(mostRequests)
            .setMaxLifetime(REUSE_MILLIS)
            .setMaxLifetimeUnit(TimeUnit.MILLISECONDS)
            .setCleanerPeriod(REUSE_MILLIS / 2);
    client =
        vertx
            .httpClientBuilder()
            .with(options)
            .with(pool)
            .withConnectHandler(Origins::prepare)
            .build();
  }

  /** The owner is part of the pool's key, so owners share no connection if an address moves. */
  Future<HttpClientRequest> pooled(Endpoint origin, String owner) {
    var options = new RequestOptions().setHost(owner).setPort(origin.port());
    return resolve(origin).compose(address -> client.request(options.setServer(address)));
  }

  /** The caller closes the request's connection. */
  Future<HttpClientRequest> fresh(Endpoint origin) {
    var options = new HttpConnectOptions().setHost(origin.address()).setPort(origin.port());
    return resolve(origin)
        .compose(address -> client.connect(options.setServer(address)))
        .compose(
            connection -> {
              prepare(connection);
              return connection.request();
            });
  }

  /** Asks the system, because Vert.x keeps a name's first address for as long as it is used. */
  private static Future<SocketAddress> resolve(Endpoint origin) {
    var host = origin.address();
    var ip =
        NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)
            ? Future.succeededFuture(NetUtil.createInetAddressFromIpAddressString(host))
            : Blocking.call(() -> InetAddress.getByName(host));
    return ip.map(it -> SocketAddress.inetSocketAddress(origin.port(), it.getHostAddress()));
  }

  private static void prepare(HttpConnection connection) {
    Channels.prepare(connection, new InterimAnswers());
    // A program may answer and close during an upload. The failed write must not lose that answer.
    Channels.of(connection).config().setAutoClose(false);
    // Its request fails with the same cause.
    connection.exceptionHandler(_ -> {});
  }

  /** Makes 100 of the interim statuses that Vert.x would take for final ones (RFC 9110, 15). */
  private static final class InterimAnswers extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpResponse response) {
        int status = response.status().code();
        if (status == 102 || (status > 103 && status < 200)) {
          response.setStatus(HttpResponseStatus.CONTINUE);
        }
      }
      context.fireChannelRead(message);
    }
  }
}
