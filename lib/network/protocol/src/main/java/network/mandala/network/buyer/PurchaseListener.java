package network.mandala.network.buyer;

import java.util.List;

/** Follows a purchase. Called on the buyer's thread. */
public interface PurchaseListener {
  PurchaseListener NONE = new PurchaseListener() {};

  default void offered(String jobId) {}

  /** The reachable claims within the price, the best first. */
  default void ranked(List<Bid> bids) {}

  /** The provider has accepted the prompt. */
  default void assigned(Bid bid) {}

  /** More output. It is not verified yet, and begins anew after {@link #failed}. */
  default void output(String more) {}

  /** The provider did not deliver. */
  default void failed(Bid bid, String why) {}
}
