package network.mandala.activator.access;

import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import network.mandala.activator.endpoint.PodChoice;
import network.mandala.activator.endpoint.Session;
import network.mandala.proxy.ConnectionShares;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.HttpHead;

/** One request that may reach its agent, from waking the agent to the last byte of the answer. */
final class AgentCall implements AutoCloseable {
  /** For the answer to a paid upload that was given up. Without any, an abort would be free. */
  private static final Duration AFTER_AN_ABORT = Duration.ofSeconds(10);

  private final Shared shared;
  private final IncomingCall call;
  private final CalledAgent agent;
  private final Grant grant;
  private final PodChoice choice;
  private ConnectionShares.Share share;
  private Runnable endActivity;
  private Channel channel;
  private HttpClientResponse response;
  private Body answer;
  private boolean sentWhole;
  private long timer = -1;
  private boolean timedOut;

  /** What all calls use. */
  record Shared(Vertx vertx, Pods pods, ConnectionShares shares, Duration longestPaidAnswer) {}

  /** The agent's answer, of which the caller has nothing yet. */
  record Reply(int status, List<HttpHead.Field> fields, Body body) {}

  AgentCall(Shared shared, IncomingCall call, CalledAgent agent, Grant grant) {
    this.shared = shared;
    this.call = call;
    this.agent = agent;
    this.grant = grant;
    var request = ForwardedHeads.request(call, grant);
    choice = agent.hasSessionAffinity() ? Session.of(request) : new PodChoice.Any(request);
  }

  /**
   * Fails only with a {@link Refusal}. A free request that is repeatable is sent a second time,
   * because a pod may terminate while it works.
   */
  Future<Reply> ask() {
    if (call.hasLeft()) {
      return Future.failedFuture(Refusal.left());
    }
    share = shared.shares().take(agent.namespace()).orElse(null);
    if (share == null) {
      return Future.failedFuture(Refusal.overShare());
    }
    // A paid call stays with its agent, whose answer decides whether the caller pays.
    if (!grant.isPaid()) {
      call.left().onSuccess(_ -> disconnect());
    }
    return Future.succeededFuture()
        .compose(
            _ -> {
              endActivity = agent.beginActivity();
              return askOnce();
            })
        .recover(failure -> mayRepeat(failure) ? askOnce() : Future.failedFuture(failure))
        .recover(failure -> Future.failedFuture(refusal(failure)));
  }

  private boolean mayRepeat(Throwable failure) {
    return !(failure instanceof Refusal)
        && !grant.isPaid()
        && !timedOut
        && !call.hasLeft()
        && choice.request().isRepeatable();
  }

  /** For a failure of {@link #ask}, or of reading the answer. */
  Refusal refusal(Throwable failure) {
    if (timedOut) {
      return Refusal.of(
          Outcome.FAILED,
          504,
          "the agent did not answer in %d s".formatted(shared.longestPaidAnswer().toSeconds()));
    }
    return call.hasLeft() ? Refusal.left() : Refusal.from(failure);
  }

  private Future<Reply> askOnce() {
    disconnect();
    return shared
        .pods()
        .connect(agent, choice::order, call.left())
        .compose(
            connection -> {
              var request = connection.request().exceptionHandler(_ -> {});
              channel = Channels.of(request.connection());
              sentWhole = false;
              if (call.hasLeft()) {
                return Future.failedFuture(Refusal.left());
              }
              send(request);
              return request.response().map(it -> received(it, connection.pod()));
            });
  }

  private void send(HttpClientRequest request) {
    var head = choice.request();
    request.setMethod(HttpMethod.valueOf(call.head().method())).setURI(ForwardedHeads.target(call));
    head.fields().forEach(field -> request.headers().add(field.name(), field.value()));
    if ((grant.isPaid() || grant.isSigned()) && timer < 0) {
      timer = shared.vertx().setTimer(shared.longestPaidAnswer().toMillis(), _ -> timeOut());
    }
    if (grant.isSigned() && grant.signedBody().length > 0) {
      sentWhole = true;
      request.end(Buffer.buffer(grant.signedBody()));
    } else if (head.asksForUpgrade()) {
      request.connect();
    } else if (grant.isSigned() || !call.hasBody()) {
      sentWhole = true;
      request.end();
    } else {
      request.setChunked(head.has("transfer-encoding")).writeHead();
      call.body()
          .copyTo(request::write)
          .onSuccess(
              _ -> {
                sentWhole = true;
                request.end();
              });
      if (grant.isPaid()) {
        call.left().onSuccess(_ -> abandonUpload());
      }
    }
  }

  /** Most programs would wait for the rest of the body for ever. */
  private void abandonUpload() {
    if (!sentWhole) {
      shared
          .vertx()
          .setTimer(
              AFTER_AN_ABORT.toMillis(),
              _ -> {
                if (!sentWhole) {
                  disconnect();
                }
              });
    }
  }

  private Reply received(HttpClientResponse received, Endpoint pod) {
    int status = received.statusCode();
    if (!grant.isSigned()) {
      cancelTimer();
    }
    if (status < 200 && !(status == 101 && choice.request().asksForUpgrade())) {
      // The library takes it for the final answer, and would give the real one to the next request.
      received.exceptionHandler(_ -> {});
      disconnect();
      throw Refusal.of(Outcome.FAILED, 502, "the agent answered with status " + status);
    }
    response = received;
    answer = new Body(status == 101 ? received.netSocket() : received, channel);
    return new Reply(status, choice.answer(ForwardedHeads.answer(received), pod).fields(), answer);
  }

  /** Passes the answer on to its end, with these headers. */
  Future<Outcome> relay(List<HttpHead.Field> fields) {
    if (call.hasLeft()) {
      return Future.succeededFuture(Outcome.LEFT);
    }
    int status = response.statusCode();
    var toCaller = call.begin(status, fields);
    if (status == 101) {
      return call.tunnel(answer, response.netSocket()::write).map(Outcome.PASSED);
    }
    boolean empty = status == 204 || status == 304 || call.head().method().equals("HEAD");
    if (!empty && !toCaller.headers().contains("content-length")) {
      call.flushHead();
    }
    call.left().onSuccess(_ -> answer.discard());
    return answer
        .copyTo(toCaller::write)
        .compose(_ -> call.end(Buffer.buffer(0)))
        .map(Outcome.PASSED)
        .otherwise(
            _ -> {
              var outcome = call.hasLeft() ? Outcome.LEFT : Outcome.FAILED;
              call.abort();
              return outcome;
            });
  }

  private void timeOut() {
    timedOut = true;
    disconnect();
  }

  /** After a whole exchange the connection is back in the pool, and may carry another. */
  private void disconnect() {
    if (channel != null && !(sentWhole && answer != null && answer.isReceived())) {
      Channels.abort(channel);
    }
  }

  private void cancelTimer() {
    if (timer >= 0) {
      shared.vertx().cancelTimer(timer);
    }
  }

  @Override
  public void close() {
    cancelTimer();
    disconnect();
    if (share != null) {
      share.close();
    }
    if (endActivity != null) {
      endActivity.run();
    }
  }
}
