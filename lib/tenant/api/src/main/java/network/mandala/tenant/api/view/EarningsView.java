package network.mandala.tenant.api.view;

import network.mandala.crds.price.Estimate;

/**
 * What an agent has earned, and what was spent in the same time.
 *
 * @param since the start of the first day
 * @param earnedSatoshis after the provider's share
 * @param projectSpentSatoshis all that its project was charged, since hosting is charged by project
 * @param estimate the agent's own hosting; null without a price list
 */
public record EarningsView(
    String agent,
    String since,
    long calls,
    long earnedSatoshis,
    long projectSpentSatoshis,
    Estimate estimate) {}
