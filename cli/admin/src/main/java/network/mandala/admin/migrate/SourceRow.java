package network.mandala.admin.migrate;

import java.math.BigDecimal;
import java.util.List;

/**
 * A project as the older database has it, unchecked. NULL is an empty text or zero.
 *
 * @param number its primary key
 * @param agentConfig JSON, which may hold secrets
 * @param admins the earliest first
 */
record SourceRow(
    long number,
    String uuid,
    String name,
    String network,
    BigDecimal balanceSatoshis,
    String privateKey,
    boolean requiresFunding,
    String agentConfig,
    String agentDomain,
    String frontendDomain,
    List<Member> admins) {

  /** A row of {@code project_admins}. */
  record Member(String identityKey, String addedAt) {}

  @Override
  public String toString() {
    return "row " + number;
  }
}
