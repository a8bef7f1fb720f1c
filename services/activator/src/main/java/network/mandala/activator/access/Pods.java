package network.mandala.activator.access;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.HttpHead;
import network.mandala.proxy.Relay;

/** Connections to the pods of agents, in HTTP/1.1. */
final class Pods {
  private static final int CONNECT_MILLIS = 2_000;
  private static final int PODS_PER_TRY = 3;

  /**
   * A request is lost if the program closes its connection as unused just then, and a paid one is
   * never sent again. Gunicorn does so after two seconds, and most others after five.
   */
  private static final int REUSE_MILLIS = 1_000;

  private final HttpClient client;

  /** A request of which nothing was sent yet. */
  record Connection(Endpoint pod, HttpClientRequest request) {}

  Pods(Vertx vertx, int mostRequests) {
    client =
        vertx
            .httpClientBuilder()
            .with(
                new HttpClientOptions()
                    .setConnectTimeout(CONNECT_MILLIS)
                    .setIdleTimeout((int) Relay.LONGEST_SILENCE.toSeconds())
                    .setTcpKeepAlive(true)
                    .setMaxChunkSize(Channels.READ_BYTES)
                    .setMaxHeaderSize(HttpHead.LARGEST))
            .with(
                new PoolOptions()
                    .setHttp1MaxSize(mostRequests)
                    .setMaxLifetime(REUSE_MILLIS)
                    .setMaxLifetimeUnit(TimeUnit.MILLISECONDS)
                    .setCleanerPeriod(REUSE_MILLIS / 2))
            .withConnectHandler(
                connection -> {
                  Channels.readInSmallPieces(connection);
                  // Its request fails with the same cause.
                  connection.exceptionHandler(_ -> {});
                })
            .build();
  }

  /**
   * Waits for the agent if it has to.
   *
   * @param left ends the wait
   */
  Future<Connection> connect(
      CalledAgent agent, UnaryOperator<List<Endpoint>> order, Future<Void> left) {
    return first(agent, order.apply(agent.readyPods()), 0)
        .recover(_ -> await(agent, order, left).compose(pod -> open(agent, pod)));
  }

  /** Nothing was sent yet, so it is safe to try another pod. */
  private Future<Connection> first(CalledAgent agent, List<Endpoint> pods, int index) {
    return index == Math.min(pods.size(), PODS_PER_TRY)
        ? Future.failedFuture("no pod is ready")
        : open(agent, pods.get(index)).recover(_ -> first(agent, pods, index + 1));
  }

  /** The host is part of the pool's key, so agents share no connection if an address moves. */
  private Future<Connection> open(CalledAgent agent, Endpoint pod) {
    return client
        .request(
            new RequestOptions()
                .setServer(SocketAddress.inetSocketAddress(pod.port(), pod.address()))
                .setHost(agent.name() + "." + agent.namespace())
                .setPort(pod.port()))
        .map(request -> new Connection(pod, request));
  }

  private static Future<Endpoint> await(
      CalledAgent agent, UnaryOperator<List<Endpoint>> order, Future<Void> left) {
    var context = Vertx.currentContext();
    var found = Promise.<Endpoint>promise();
    var waiting =
        Thread.startVirtualThread(
            () -> {
              try {
                var pod = agent.awaitPod(order);
                context.runOnContext(_ -> found.complete(pod));
              } catch (CalledAgent.NoPod e) {
                context.runOnContext(
                    _ -> found.fail(Refusal.of(Outcome.TURNED_AWAY, 503, e.getMessage())));
              } catch (InterruptedException _) {
                context.runOnContext(_ -> found.fail(Refusal.left()));
              } catch (RuntimeException e) {
                context.runOnContext(_ -> found.fail(e));
              }
            });
    left.onSuccess(_ -> waiting.interrupt());
    return found.future();
  }
}
