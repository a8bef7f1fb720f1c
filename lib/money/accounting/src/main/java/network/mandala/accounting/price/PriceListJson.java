package network.mandala.accounting.price;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;

/**
 * A price list as text: what the operator shows to everybody in a ConfigMap and {@code mandala
 * quote} reads.
 *
 * <pre>
 * {"version":3,"effectiveFrom":"2026-01-01T00:00:00Z","prices":{"cpu":12000000,"gpu/nvidia.com/gpu":60000000}}
 * </pre>
 *
 * <p>Prices are millisatoshis for the unit of their meter: an hour of a core, of a GiB, of a GPU,
 * of a VM; a GiB of network traffic; a thousand tokens. Optional meters are in {@code
 * optionalPrices}, because older readers refuse a meter in {@code prices} that they do not know. A
 * list with a rate has {@code "currency":{"code":"USD","satoshisPerUnit":4000000}}.
 */
public final class PriceListJson {

  /** The ConfigMap's name, in the installation's namespace. */
  public static final String CONFIG_MAP = "mandala-prices";

  /** The key in it that has this text. */
  public static final String KEY = "prices.json";

  private static final String OPTIONAL = "optionalPrices";
  private static final int LONGEST = 1 << 20;

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  static {
    JSON.getFactory()
        .setStreamReadConstraints(
            StreamReadConstraints.builder()
                .maxDocumentLength(LONGEST)
                .maxNestingDepth(4)
                .maxNumberLength(20)
                .build());
  }

  private PriceListJson() {}

  /** Same list, same text: keys in order, no spaces. */
  public static String write(PriceList list) {
    var prices = new TreeMap<String, Long>();
    list.prices().forEach((item, price) -> prices.put(item.text(), price.value()));
    var document = JSON.createObjectNode();
    document.put("version", list.version());
    document.put("effectiveFrom", list.effectiveFrom().toString());
    document.putObject("prices");
    prices.forEach(
        (item, price) ->
            document
                .withObjectProperty(
                    MeterItem.parse(item).meter().isOptional() ? OPTIONAL : "prices")
                .put(item, price));
    if (list.rate() != null) {
      document
          .putObject("currency")
          .put("code", list.rate().code())
          .put("satoshisPerUnit", list.rate().satoshisPerUnit());
    }
    return document.toString();
  }

  /**
   * Ignores unknown fields, so older programs can read newer lists.
   *
   * @throws IllegalArgumentException with what is wrong with the text
   */
  public static PriceList read(String text) {
    JsonNode document;
    try {
      document = JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "the price list is not JSON: " + e.getOriginalMessage(), e);
    }
    var version = document.path("version");
    if (!version.isIntegralNumber() || !version.canConvertToLong()) {
      throw new IllegalArgumentException("the price list has no version, which is an integer");
    }
    if (!document.path("prices").isObject()) {
      throw new IllegalArgumentException("the price list has no prices, which is an object");
    }
    var prices = prices(document.path("prices"));
    if (document.path(OPTIONAL) instanceof ObjectNode optional) {
      prices.putAll(prices(optional.retain(Stream.of(Meter.values()).map(Meter::text).toList())));
    }
    return new PriceList(
        version.longValue(), effectiveFrom(document), prices, rate(document.path("currency")));
  }

  /** The provider's configured rate is not published. */
  private static ExchangeRate rate(JsonNode currency) {
    if (currency.isMissingNode()) {
      return null;
    }
    var satoshis = currency.path("satoshisPerUnit");
    if (!satoshis.isIntegralNumber() || !satoshis.canConvertToLong()) {
      throw new IllegalArgumentException(
          "the currency has no satoshisPerUnit, which is an integer");
    }
    return new ExchangeRate(
        currency.path("code").asText(), satoshis.longValue(), satoshis.longValue());
  }

  private static Instant effectiveFrom(JsonNode document) {
    try {
      return Instant.parse(document.path("effectiveFrom").asText());
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          "the price list has no effectiveFrom, which is a time (RFC 3339)", e);
    }
  }

  private static Map<MeterItem, Millisatoshis> prices(JsonNode object) {
    var prices = new HashMap<MeterItem, Millisatoshis>();
    object
        .properties()
        .forEach(
            entry -> {
              var price = entry.getValue();
              if (!price.isIntegralNumber() || !price.canConvertToLong() || price.longValue() < 0) {
                throw new IllegalArgumentException(
                    "the price of %s is %s: it must be an integer of at least 0"
                        .formatted(entry.getKey(), price));
              }
              prices.put(MeterItem.parse(entry.getKey()), new Millisatoshis(price.longValue()));
            });
    return prices;
  }
}
