package network.mandala.ledger.apikey;

import network.mandala.accounting.money.Satoshis;

/**
 * An agent's key that is not revoked.
 *
 * @param dailyBudget zero if it has none
 */
public record AgentKey(long id, Satoshis dailyBudget) {}
