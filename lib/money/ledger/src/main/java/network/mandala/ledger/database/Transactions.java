package network.mandala.ledger.database;

import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.ThreadLocalRandom;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.Jdbi;

/** Runs transactions and retries those that lose a conflict. */
final class Transactions {
  private static final int TRIES = 6;
  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

  private final Jdbi jdbi;
  private final Runnable onReadOnly;

  Transactions(Jdbi jdbi, Runnable onReadOnly) {
    this.jdbi = jdbi;
    this.onReadOnly = onReadOnly;
  }

  <T, X extends Exception> T run(HandleCallback<T, X> work) throws X {
    return withRetries(() -> jdbi.inTransaction(work));
  }

  /** Runs one statement in autocommit mode. */
  <T, X extends Exception> T runAlone(HandleCallback<T, X> work) throws X {
    return withRetries(() -> jdbi.withHandle(work));
  }

  private interface Try<T, X extends Exception> {
    T run() throws X;
  }

  private <T, X extends Exception> T withRetries(Try<T, X> work) throws X {
    var earlier = new ArrayList<RuntimeException>();
    for (int attempt = 1; ; attempt++) {
      try {
        return work.run();
      } catch (RuntimeException e) {
        if (MySqlErrors.isReadOnly(e)) {
          onReadOnly.run();
        }
        if (attempt == TRIES || !MySqlErrors.worthAnotherTry(e) || !pause(attempt)) {
          var failure = MySqlErrors.translate(e);
          earlier.stream().filter(other -> !other.equals(e)).forEach(failure::addSuppressed);
          throw failure;
        }
        earlier.add(e);
      }
    }
  }

  /** Exponential backoff with jitter; false if interrupted. */
  private static boolean pause(int attempt) {
    long most = FIRST_PAUSE.toMillis() << attempt;
    try {
      Thread.sleep(Duration.ofMillis(ThreadLocalRandom.current().nextLong(1, most + 1)));
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
