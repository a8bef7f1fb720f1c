package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * A key, as it is shown.
 *
 * @param key how it begins
 * @param calls in this month
 * @param requestsPerMinute null: any number
 * @param budgetSatoshis for a month; null: all that the project has
 * @param dailyBudgetSatoshis null: all that the other one leaves
 * @param maxPriceSatoshis the most that it pays for a call of an agent; null: it calls models
 * @param agents the only ones that it pays, as PROJECT/NAME, with spaces between; null: any
 * @param createdBy null: the installation, or a release that did not record it
 * @param parent with what it ends: "project", a member's identity key, or "token:ID"
 */
@JsonPropertyOrder({
  "id",
  "key",
  "name",
  "state",
  "calls",
  "spentMsat",
  "budgetSatoshis",
  "dailyBudgetSatoshis",
  "requestsPerMinute",
  "createdAt",
  "expiresAt",
  "lastCallAt",
  "maxPriceSatoshis",
  "agents",
  "createdBy",
  "parent"
})
public record KeyView(
    long id,
    String key,
    String name,
    String state,
    long calls,
    long spentMsat,
    Long budgetSatoshis,
    Long dailyBudgetSatoshis,
    Integer requestsPerMinute,
    String createdAt,
    String expiresAt,
    String lastCallAt,
    Long maxPriceSatoshis,
    String agents,
    String createdBy,
    String parent) {}
