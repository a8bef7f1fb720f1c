package network.mandala.ledger.deposit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import network.mandala.ledger.database.LedgerDatabase;

/**
 * Carries a payment check from the command line to the bridge and back. Only the bridge has the
 * tokens and the network path that the check is about.
 */
public record JdbiPaymentChecks(LedgerDatabase database) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PAUSE = Duration.ofMillis(300);

  /** Requests a check and waits for it. Empty if no bridge answers in time. */
  public Optional<List<PaymentFinding>> ask(Duration timeout) {
    long id = request();
    long end = System.nanoTime() + timeout.toNanos();
    var answer = findAnswer(id);
    while (answer.isEmpty() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(PAUSE.toNanos());
      answer = findAnswer(id);
    }
    return answer;
  }

  /** Returns the ID of the request. */
  public long request() {
    return database.inTransaction(
        tx -> {
          tx.execute("delete from payment_check where asked_at < utc_timestamp() - interval 1 day");
          return tx.createUpdate("insert into payment_check (asked_at) values (utc_timestamp(6))")
              .executeAndReturnGeneratedKeys()
              .mapTo(Long.class)
              .one();
        });
  }

  /** Empty until a bridge has answered. */
  public Optional<List<PaymentFinding>> findAnswer(long id) {
    var stored =
        database.read(
            tx ->
                tx.select("select findings from payment_check where id = ?", id)
                    .mapTo(String.class)
                    .findOne());
    try {
      return stored.isEmpty()
          ? Optional.empty()
          : Optional.of(List.of(JSON.readValue(stored.get(), PaymentFinding[].class)));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the bridge's answer is not a list of findings", e);
    }
  }

  /**
   * Runs the check for the newest open request, unless another replica takes it. The findings
   * answer all who wait, because a run takes longer than a minute when services hang.
   */
  public void answer(Supplier<List<PaymentFinding>> check) {
    database
        .read(
            tx ->
                tx.select("select max(id) from payment_check where not taken")
                    .mapTo(Long.class)
                    .findOne())
        .filter(
            id -> update("update payment_check set taken = true where id = ? and not taken", id))
        .ifPresent(
            _ ->
                update(
                    "update payment_check set taken = true, findings = ? where findings is null",
                    JSON.valueToTree(check.get()).toString()));
  }

  private boolean update(String sql, Object... values) {
    return database.inOneStatement(tx -> tx.execute(sql, values)) == 1;
  }
}
