package network.mandala.ledger.database;

import java.sql.SQLException;

/** The account with which this process connects. */
public final class JdbiLogin {
  private final LedgerDatabase database;

  public JdbiLogin(LedgerDatabase database) {
    this.database = database;
  }

  /**
   * @throws LedgerUnavailable if the server could not be asked
   */
  public boolean isAccepted() {
    try {
      return database.read(handle -> handle.createQuery("select true").mapTo(Boolean.class).one());
    } catch (LedgerUnavailable e) {
      if (e.why() == LedgerUnavailable.Cause.ACCESS_DENIED) {
        return false;
      }
      throw e;
    }
  }

  /** Open connections stay. It needs no privilege. */
  public void changePassword(String password) {
    database.read(
        handle -> {
          // Not through Jdbi, whose errors show the bound values.
          try (var change = handle.getConnection().prepareStatement("set password = ?")) {
            change.setString(1, password);
            return change.execute();
          } catch (SQLException e) {
            throw new LedgerUnavailable(LedgerUnavailable.Cause.UNREACHABLE, e);
          }
        });
  }
}
