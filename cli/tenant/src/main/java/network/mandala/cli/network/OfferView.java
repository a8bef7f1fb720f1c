package network.mandala.cli.network;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import network.mandala.network.buyer.Bid;
import network.mandala.network.buyer.Purchase;

/**
 * A purchase as JSON.
 *
 * @param output exactly what the receipt's hash covers
 * @param acknowledged whether the provider confirmed that it has the payer's acknowledgment
 */
record OfferView(
    String jobId,
    String provider,
    String peerId,
    String output,
    long costSatoshis,
    String terms,
    boolean acknowledged,
    JsonNode receipt,
    List<Claim> claims) {

  record Claim(
      String provider,
      String peerId,
      long priceSatoshis,
      String terms,
      int ownCompletedJobs,
      int ownFailedJobs,
      int payers,
      long roundTripMicroseconds) {

    static Claim of(Bid bid) {
      return new Claim(
          OfferText.name(bid),
          bid.provider().text(),
          bid.quote().satoshis(),
          bid.quote().terms().word(),
          bid.experience().completed(),
          bid.experience().failed(),
          bid.reputation().payers(),
          bid.roundTrip().toNanos() / 1000);
    }
  }

  static OfferView of(Purchase purchase, List<Bid> bids) {
    var bid = purchase.bid();
    return new OfferView(
        purchase.receipt().jobId(),
        OfferText.name(bid),
        bid.provider().text(),
        purchase.output(),
        purchase.costSatoshis(),
        bid.quote().terms().word(),
        purchase.acknowledged(),
        purchase.receipt().body(),
        bids.stream().map(Claim::of).toList());
  }
}
