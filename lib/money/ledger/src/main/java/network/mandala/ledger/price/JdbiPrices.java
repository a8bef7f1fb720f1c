package network.mandala.ledger.price;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.Handle;

/** {@link Prices} in MySQL. */
public final class JdbiPrices implements Prices {
  private final LedgerDatabase database;

  public JdbiPrices(LedgerDatabase database) {
    this.database = database;
  }

  @Override
  public PriceList at(Instant when) {
    return database.read(handle -> at(handle, when));
  }

  /** As {@link Prices#at}, in a transaction of the caller. */
  public static PriceList at(Handle handle, Instant when) {
    return handle
        .createQuery(
            "select version from price_list where effective_from <= :when order by"
                + " effective_from desc, version desc limit 1")
        .bind("when", when)
        .mapTo(Long.class)
        .findOne()
        .map(version -> list(handle, version))
        .orElseThrow(() -> new NoPriceList(when));
  }

  @Override
  public List<PriceList> history() {
    return database.read(handle -> lists(handle, 1, Long.MAX_VALUE));
  }

  @Override
  public PriceList publish(
      Map<MeterItem, Millisatoshis> prices,
      ExchangeRate rate,
      Instant effectiveFrom,
      String reason) {
    if (prices.isEmpty()) {
      throw new IllegalArgumentException("a price list must have at least one price");
    }
    var wanted = new PriceList(1, effectiveFrom, prices, rate);
    return database.inTransaction(
        tx -> {
          tx.createQuery("select name from turn where name = 'prices' for update")
              .mapTo(String.class)
              .one();
          long last =
              tx.createQuery("select coalesce(max(version), 0) from price_list")
                  .mapTo(Long.class)
                  .one();
          if (last == 0) {
            return insert(tx, wanted, reason);
          }
          var newest = list(tx, last);
          if (newest.prices().equals(wanted.prices()) && Objects.equals(newest.rate(), rate)) {
            return newest;
          }
          if (effectiveFrom.isBefore(newest.effectiveFrom())) {
            throw new IllegalArgumentException(
                "a price list cannot be effective from "
                    + effectiveFrom
                    + ", before the newest, which is from "
                    + newest.effectiveFrom());
          }
          return insert(
              tx,
              new PriceList(newest.version() + 1, effectiveFrom, wanted.prices(), rate),
              reason);
        });
  }

  private static PriceList insert(Handle tx, PriceList list, String reason) {
    tx.createUpdate(
            "insert into price_list (version, effective_from, reason, published_at) values"
                + " (:version, :effectiveFrom, :reason, utc_timestamp(6))")
        .bind("version", list.version())
        .bind("effectiveFrom", list.effectiveFrom())
        .bind("reason", reason)
        .execute();
    try (var batch =
        tx.prepareBatch(
            "insert into price (version, item, msat) values (:version, :item, :msat)")) {
      list.prices()
          .forEach(
              (item, price) ->
                  batch
                      .bind("version", list.version())
                      .bind("item", item.text())
                      .bind("msat", price.value())
                      .add());
      batch.execute();
    }
    if (list.rate() != null) {
      tx.createUpdate(
              "insert into price_rate (version, currency, satoshis_per_unit, configured_satoshis_per_unit) values (:version, :code, :satoshis, :configured)")
          .bind("version", list.version())
          .bind("code", list.rate().code())
          .bind("satoshis", list.rate().satoshisPerUnit())
          .bind("configured", list.rate().configuredSatoshisPerUnit())
          .execute();
    }
    return list;
  }

  /** Two queries, however many lists a moving rate has made. */
  private static List<PriceList> lists(Handle handle, long first, long last) {
    var heads =
        handle
            .createQuery(
                "select version, effective_from, currency, satoshis_per_unit, configured_satoshis_per_unit from price_list left join price_rate using (version) where version between :first and :last order by version")
            .bind("first", first)
            .bind("last", last)
            .map(
                (row, context) ->
                    new PriceList(
                        row.getLong("version"),
                        row.getTimestamp("effective_from").toInstant(),
                        Map.of(),
                        rate(row)))
            .list();
    var prices = new HashMap<Long, Map<MeterItem, Millisatoshis>>();
    handle
        .createQuery("select version, item, msat from price where version between :first and :last")
        .bind("first", first)
        .bind("last", last)
        .map(
            (row, context) ->
                new Row(
                    row.getLong("version"),
                    MeterItem.parse(row.getString("item")),
                    Millisatoshis.of(row.getLong("msat"))))
        .forEach(
            row ->
                prices
                    .computeIfAbsent(row.version(), _ -> new HashMap<>())
                    .put(row.item(), row.price()));
    return heads.stream()
        .map(
            head ->
                new PriceList(
                    head.version(),
                    head.effectiveFrom(),
                    prices.getOrDefault(head.version(), Map.of()),
                    head.rate()))
        .toList();
  }

  private static ExchangeRate rate(ResultSet row) throws SQLException {
    var code = row.getString("currency");
    return code == null
        ? null
        : new ExchangeRate(
            code, row.getLong("satoshis_per_unit"), row.getLong("configured_satoshis_per_unit"));
  }

  private static PriceList list(Handle handle, long version) {
    return lists(handle, version, version).getFirst();
  }

  private record Row(long version, MeterItem item, Millisatoshis price) {}
}
