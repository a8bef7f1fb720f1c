package network.mandala.proxy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/** Keeps work that may block off the event loop. */
public final class Blocking {
  private Blocking() {}

  /** Runs it on a virtual thread, and completes on the caller's event loop. */
  public static <T> Future<T> call(Callable<T> work) {
    var done = new CompletableFuture<T>();
    Thread.startVirtualThread(
        () -> {
          try {
            done.complete(work.call());
          } catch (Throwable e) {
            done.completeExceptionally(e);
          }
        });
    return Future.fromCompletionStage(done, Vertx.currentContext());
  }

  public static Future<Void> run(Runnable work) {
    return call(Executors.callable(work, null));
  }
}
