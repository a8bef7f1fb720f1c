package network.mandala.billing.pricing;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.regex.Pattern;
import network.mandala.accounting.price.ExchangeRate;

/** A service's answer, in the format of WhatsOnChain's {@code /v1/bsv/main/exchangerate}. */
record FetchedRate(ExchangeRate rate, Instant time) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,11}");

  /**
   * Reads {@code {"rate": 27.055, "time": 1752257180, "currency": "USD"}}. Numbers may be strings.
   *
   * @throws RateRefused if it is anything else
   */
  static FetchedRate parse(byte[] body) {
    try {
      var answer = JSON.readTree(body);
      var time = answer.path("time").asText();
      if (SECONDS.matcher(time).matches()) {
        return new FetchedRate(
            ExchangeRate.ofCoinPrice(
                answer.path("currency").asText(), new BigDecimal(answer.path("rate").asText())),
            Instant.ofEpochSecond(Long.parseLong(time)));
      }
      throw invalid();
    } catch (IOException | IllegalArgumentException e) {
      throw invalid();
    }
  }

  private static RateRefused invalid() {
    return new RateRefused(
        RateRefused.Why.INVALID,
        "the answer is not JSON with a positive rate, a time in Unix seconds and a currency");
  }
}
