package network.mandala.ledger.call;

import java.time.Instant;
import java.util.regex.Pattern;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.apikey.ApiKey;

/**
 * A call whose price is to be held.
 *
 * @param id 32 hexadecimal digits
 * @param key whose budgets it counts against; null: it is paid without one
 * @param project the name of the agent's project
 * @param path of the price list
 */
public record NewCall(
    String id,
    String payerId,
    ApiKey key,
    String project,
    String agent,
    String path,
    Satoshis price,
    Instant expiresAt) {
  private static final Pattern ID = Pattern.compile("[0-9a-fA-F]{32}");
  private static final Pattern NAME = Pattern.compile("[a-z0-9.-]{1,63}");
  private static final int MAX_PATH = 1024;
  private static final long MAX_SATOSHIS = 100_000_000_000L;

  public NewCall {
    if (!ID.matcher(id).matches()
        || !NAME.matcher(project).matches()
        || !NAME.matcher(agent).matches()
        || path.length() > MAX_PATH
        || price.value() < 1
        || price.value() > MAX_SATOSHIS) {
      throw new IllegalArgumentException(
          "a call needs an ID of 32 hexadecimal digits, the names of a project and an agent, a path"
              + " of at most %d characters, and a price of 1 to %d satoshis"
                  .formatted(MAX_PATH, MAX_SATOSHIS));
    }
  }
}
