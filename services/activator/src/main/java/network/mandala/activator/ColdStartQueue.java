package network.mandala.activator;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import network.mandala.activator.access.CalledAgent.NoPod;
import network.mandala.activator.endpoint.PodChoice;
import network.mandala.activator.endpoint.Session;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.Forwarding;
import network.mandala.proxy.HttpHead;

/**
 * Sends requests to agents, and holds them while agents start. Waiting time and requests per agent
 * are bounded. Thread-safe.
 */
final class ColdStartQueue {

  private static final Duration BETWEEN_TRIES = Duration.ofMillis(100);
  private static final Duration START_WINDOW = Duration.ofSeconds(30);
  private static final int PODS_PER_TRY = 3;
  private static final Future<Endpoint> NOT_READY = Future.failedFuture("no pod is ready");

  private final Upstream upstream;
  private final Duration longest;
  private final int most;
  private final Map<ScaledToZeroAgent, Integer> waiting = new ConcurrentHashMap<>();
  private final Map<ScaledToZeroAgent, List<Endpoint>> podsBeforeStart = new ConcurrentHashMap<>();
  private final AtomicInteger total = new AtomicInteger();

  ColdStartQueue(Upstream upstream, Duration longest, int most) {
    this.upstream = upstream;
    this.longest = longest;
    this.most = most;
  }

  /** How many wait now, for all agents. */
  int total() {
    return total.get();
  }

  /**
   * Sends a repeatable request a second time, because a pod may terminate while it works. Fails
   * with {@link NoPod} if none came. Call it on an event loop.
   */
  Future<Forwarding.Reply> ask(ScaledToZeroAgent agent, Forwarding forwarding, HttpHead head) {
    var choice = agent.sessionAffinity() ? Session.of(head) : new PodChoice.Any(head);
    var request = new Request(agent, forwarding, choice);
    return askOnce(request)
        .recover(
            failure ->
                failure instanceof NoPod || !forwarding.mayRepeat()
                    ? Future.failedFuture(failure)
                    : askOnce(request));
  }

  private record Request(ScaledToZeroAgent agent, Forwarding forwarding, PodChoice choice) {
    Future<Endpoint> connect(List<Endpoint> pods) {
      var owner = agent.name() + "." + agent.namespace();
      var connected = NOT_READY;
      for (var pod : choice.order(pods).subList(0, Math.min(pods.size(), PODS_PER_TRY))) {
        connected = connected.recover(_ -> forwarding.connect(pod, owner).map(pod));
      }
      return connected;
    }

    Future<Forwarding.Reply> send(Endpoint pod) {
      return forwarding
          .send(choice.request())
          .map(reply -> reply.withHead(choice.answer(reply.head(), pod)));
    }
  }

  private Future<Forwarding.Reply> askOnce(Request request) {
    var atOnce = upstream.mayBeFallingAsleep(request.agent()) ? NOT_READY : tryPods(request);
    return atOnce.recover(_ -> hold(request)).compose(request::send);
  }

  private Future<Endpoint> tryPods(Request request) {
    return request.connect(upstream.readyPods(request.agent()));
  }

  /**
   * The kubelet reports a pod as ready about two seconds after its port has opened. Only an address
   * that has just appeared is tried before that: an older one may be another pod's by now, as after
   * a node's restart.
   */
  private Future<Endpoint> tryReadyOrNewPods(Request request, List<Endpoint> older) {
    var pods = upstream.readyPods(request.agent());
    return request.connect(
        pods.isEmpty()
            ? upstream.startingPods(request.agent()).stream()
                .filter(pod -> !older.contains(pod))
                .toList()
            : pods);
  }

  /** The requests that follow the first one, such as a page's scripts, get the same answer. */
  private List<Endpoint> olderPods(ScaledToZeroAgent agent) {
    return podsBeforeStart.computeIfAbsent(
        agent,
        _ -> {
          Vertx.currentContext()
              .owner()
              .setTimer(START_WINDOW.toMillis(), _ -> podsBeforeStart.remove(agent));
          return Stream.concat(
                  upstream.readyPods(agent).stream(), upstream.startingPods(agent).stream())
              .toList();
        });
  }

  private Future<Endpoint> hold(Request request) {
    if (request.agent().failing()) {
      return Future.failedFuture(new NoPod("the agent is down; try again later"));
    }
    var older = olderPods(request.agent());
    var found = Promise.<Endpoint>promise();
    total.incrementAndGet();
    if (waiting.merge(request.agent(), 1, Integer::sum) > most) {
      found.fail(new NoPod("too many requests are waiting for the agent to start; try again"));
    } else {
      long start = System.nanoTime();
      awaitAsleepOrAwake(request, start).onComplete(_ -> poll(request, older, start, found));
    }
    return found
        .future()
        .andThen(
            _ -> {
              total.decrementAndGet();
              waiting.computeIfPresent(
                  request.agent(), (_, count) -> count == 1 ? null : count - 1);
            });
  }

  private Future<Void> awaitAsleepOrAwake(Request request, long startNanos) {
    return Future.succeededFuture(request.agent())
        .compose(
            agent ->
                upstream.mayBeFallingAsleep(agent)
                        && !upstream.readyPods(agent).isEmpty()
                        && request.forwarding().mayRepeat()
                        && System.nanoTime() - startNanos < SleepWindow.LONGEST.toNanos()
                    ? pause().compose(_ -> awaitAsleepOrAwake(request, startNanos))
                    : Future.succeededFuture());
  }

  /** Completes a promise, because an hour's chain of futures would overflow the stack. */
  private void poll(
      Request request, List<Endpoint> older, long startNanos, Promise<Endpoint> found) {
    pause()
        .compose(_ -> tryReadyOrNewPods(request, older))
        .onSuccess(found::complete)
        .onFailure(
            failure -> {
              if (!request.forwarding().mayRepeat()) {
                found.fail(failure);
              } else if (System.nanoTime() - startNanos < longest.toNanos()) {
                poll(request, older, startNanos, found);
              } else {
                found.fail(
                    new NoPod(
                        "the agent did not start in %d s; try again"
                            .formatted(longest.toSeconds())));
              }
            });
  }

  private static Future<Void> pause() {
    return Vertx.currentContext().owner().timer(BETWEEN_TRIES.toMillis());
  }
}
