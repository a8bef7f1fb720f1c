package network.mandala.ledger.project;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.accounting.money.Network;

/** The projects that have accounts. */
public interface Projects {
  /**
   * Creates or updates a project. Idempotent.
   *
   * @throws AccountRefused if its ID has an account that is closed, or on another network
   */
  void register(LedgerProject project);

  /** Why a project on this network cannot have the account of this ID; empty without an account. */
  Optional<AccountConflict> findConflict(String projectId, Network network);

  /** Opens a closed account again, with its balance and without its keys and tokens. Idempotent. */
  void reopen(String projectId);

  /**
   * The project is gone. Its API keys and tokens are revoked; its accounts, entries and receipts
   * stay. Idempotent.
   */
  void close(String projectId, Instant when);

  /** All that are not closed, by id. */
  List<LedgerProject> open();

  /** The open one with this name; without one, the one closed last. */
  Optional<LedgerProject> byName(String name);

  /** Open or closed. */
  Optional<LedgerProject> byId(String projectId);
}
