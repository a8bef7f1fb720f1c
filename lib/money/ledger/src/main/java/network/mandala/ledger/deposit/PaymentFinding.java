package network.mandala.ledger.deposit;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * One line of a payment check.
 *
 * @param network main or test
 * @param subject what was checked, such as headers
 * @param remedy what the provider can do; empty if all is well
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PaymentFinding(
    String network, String subject, Result result, String detail, String remedy) {
  /** Whether payments work. */
  public enum Result {
    @JsonProperty("ok")
    OK,
    @JsonProperty("warning")
    WARNING,
    @JsonProperty("failed")
    FAILED
  }
}
