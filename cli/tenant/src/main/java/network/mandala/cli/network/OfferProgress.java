package network.mandala.cli.network;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import network.mandala.network.Timeouts;
import network.mandala.network.buyer.Bid;
import network.mandala.network.buyer.PurchaseListener;
import network.mandala.terminal.Console;
import network.mandala.text.PlainText;

/** Shows a purchase as it goes on, and notes what became of each claim. For one thread. */
final class OfferProgress implements PurchaseListener {
  private final Console console;
  private final Consumer<String> preview;
  private final StringBuilder previewed = new StringBuilder();
  private final Deque<Bid> untried = new ArrayDeque<>();
  private final List<Bid> failed = new ArrayList<>();
  private List<Bid> bids = List.of();
  private boolean isLineOpen;

  /**
   * @param preview gets the output before it is verified; null if nobody watches
   */
  OfferProgress(Console console, Consumer<String> preview) {
    this.console = console;
    this.preview = preview;
  }

  @Override
  public void offered(String jobId) {
    console.progress("offered " + jobId + " without its prompt; collecting claims");
  }

  @Override
  public void ranked(List<Bid> ranked) {
    bids = List.copyOf(ranked);
    ranked.stream().limit(Timeouts.MAX_ATTEMPTS).forEach(untried::add);
    console.progress(OfferText.claims(ranked));
  }

  @Override
  public void assigned(Bid bid) {
    console.progress("sent the prompt to " + OfferText.name(bid));
  }

  @Override
  public void output(String more) {
    if (preview != null) {
      previewed.append(more);
      preview.accept(PlainText.lines(more));
      isLineOpen = true;
    }
  }

  @Override
  public void failed(Bid bid, String why) {
    endPreview();
    previewed.setLength(0);
    untried.remove(bid);
    failed.add(bid);
    console.progress(OfferText.name(bid) + " did not deliver: " + PlainText.line(why));
  }

  void endPreview() {
    if (isLineOpen) {
      preview.accept(System.lineSeparator());
      isLineOpen = false;
    }
  }

  /** The output that was shown since the last failure. */
  String previewed() {
    return previewed.toString();
  }

  /** The provider that may have the job now; null if none has. */
  Bid current() {
    return untried.peekFirst();
  }

  List<Bid> bids() {
    return bids;
  }

  List<Bid> failedBids() {
    return List.copyOf(failed);
  }
}
