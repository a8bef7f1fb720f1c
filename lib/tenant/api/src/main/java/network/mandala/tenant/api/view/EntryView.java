package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/** One posting, as it is shown. */
@JsonPropertyOrder({
  "id",
  "at",
  "kind",
  "satoshis",
  "balanceAfterSatoshis",
  "reason",
  "actor",
  "key"
})
public record EntryView(
    long id,
    String at,
    String kind,
    long satoshis,
    long balanceAfterSatoshis,
    String reason,
    String actor,
    String key) {}
