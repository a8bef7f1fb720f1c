package network.mandala.gateway.request;

import java.time.Instant;
import network.mandala.ledger.database.GroupCommit;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.replay.JdbiReplayCache;
import network.mandala.ledger.replay.JdbiReplayCache.Request;
import network.mandala.ledger.replay.ReplayTable;

/** Nonces in the ledger's database, so that all replicas share them. */
public final class LedgerNonces implements Nonces {
  private final JdbiReplayCache remembered;
  private final GroupCommit<Request, Boolean> together;

  private LedgerNonces(JdbiReplayCache remembered) {
    this.remembered = remembered;
    this.together = GroupCommit.start("nonces", remembered::areFirst, size -> {});
  }

  public static LedgerNonces open(LedgerDatabase database) {
    return new LedgerNonces(new JdbiReplayCache(database, ReplayTable.GATEWAY));
  }

  @Override
  public boolean isFirst(byte[] call, Instant now) {
    return together.write(new Request(call, now.plus(RETENTION)));
  }

  @Override
  public void forgetAll(Instant now) {
    remembered.forgetAll(now);
  }

  @Override
  public void close() {
    together.close();
  }
}
