package network.mandala.bridge.audit;

import java.util.function.Supplier;
import network.mandala.runtime.http.Reply;

/**
 * Records each change before it runs, because a later record would be missing after a crash. Bodies
 * are not kept, because they hold secrets.
 */
@FunctionalInterface
public interface Audit {
  /** Records nothing. */
  Audit NONE = (identity, action, project, address, subject, work) -> work.get();

  /**
   * Records the caller and runs the work.
   *
   * @param action method and route
   * @param project null if it is about none, or makes one: then the reply names it
   * @param subject from {@link AuditSubject}; null: none
   * @throws network.mandala.ledger.database.LedgerUnavailable if it cannot be recorded; it was not
   *     done then
   */
  Reply recorded(
      String identity,
      String action,
      String project,
      String address,
      String subject,
      Supplier<Reply> work);
}
