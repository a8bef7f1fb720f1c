package network.mandala.network.query;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import network.mandala.p2p.RequestFailed;

/** Asks several peers at once. */
public final class FanOut {
  /** A question that ends by a timeout of its own. */
  @FunctionalInterface
  public interface Question<P, A> {
    A ask(P peer) throws QueryFailed, RequestFailed, InterruptedException;
  }

  private FanOut() {}

  /** The answers, in the order of the peers. A peer that gives none is left out. */
  public static <P, A> List<A> ask(List<P> peers, Question<P, A> question)
      throws InterruptedException {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var answers = new ArrayList<A>();
      for (var answer :
          threads.invokeAll(
              peers.stream().<Callable<A>>map(peer -> () -> question.ask(peer)).toList())) {
        if (answer.state() == Future.State.SUCCESS) {
          answers.add(answer.resultNow());
        } else if (answer.exceptionNow() instanceof RuntimeException e) {
          throw e;
        }
      }
      return answers;
    }
  }
}
