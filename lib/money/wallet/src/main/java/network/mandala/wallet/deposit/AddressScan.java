package network.mandala.wallet.deposit;

import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.wallet.chain.AddressIndex;
import network.mandala.wallet.chain.ChainServiceUnavailable;

/**
 * Asks the index what the addresses of one network hold. Each method returns whether it had
 * anything to ask. For one thread.
 */
final class AddressScan {
  private final AddressIndex index;
  private final JdbiAddresses addresses;
  private final JdbiSightings sightings;
  private final JdbiCredits credits;
  private final Schedule schedule;
  private final Clock clock;

  /** The next page's token by address. If it is lost, the next round starts over. */
  private final SequencedMap<String, String> pages = new LinkedHashMap<>();

  AddressScan(WatchedChain chain, LedgerDatabase database, Schedule schedule, Clock clock) {
    this.index = chain.requireIndex();
    this.addresses = new JdbiAddresses(database, chain.network());
    this.sightings = new JdbiSightings(database, chain.network());
    this.credits = new JdbiCredits(database, chain.network());
    this.schedule = schedule;
    this.clock = clock;
  }

  /** Those that people wait for, who also see what is not mined yet. */
  boolean askAwaited() {
    var now = clock.instant();
    var due = addresses.takeAwaited(AddressIndex.MAX_ADDRESSES, now, now.plus(schedule.often()));
    if (due.isEmpty()) {
      return false;
    }
    store(index.confirmed(due));
    sightings.add(outputs(index.unconfirmed(due)), clock.instant());
    return true;
  }

  boolean askNextInTurn() {
    var now = clock.instant();
    var due = addresses.takeDue(AddressIndex.MAX_ADDRESSES, now, now.plus(schedule.often()));
    if (due.isEmpty()) {
      return false;
    }
    store(index.confirmed(due));
    addresses.markAsked(due, now, schedule);
    return true;
  }

  /** One page at a time, so that an address full of dust holds up no other. */
  boolean askNextPage() {
    var next = pages.pollFirstEntry();
    if (next == null) {
      return false;
    }
    // It goes to the end and stays, so that a 429 does not send a long list back to its start.
    pages.put(next.getKey(), next.getValue());
    try {
      var page = index.confirmed(next.getKey(), next.getValue());
      pages.remove(next.getKey());
      store(List.of(page));
    } catch (ChainServiceUnavailable e) {
      if (e.reason() == ChainServiceUnavailable.Reason.UNEXPECTED) {
        pages.remove(next.getKey());
      }
      throw e;
    }
    return true;
  }

  private void store(List<AddressIndex.Page> mined) {
    var outputs = outputs(mined);
    sightings.add(outputs, clock.instant());
    credits.wake(
        outputs.stream().map(AddressIndex.Output::transaction).distinct().toList(),
        clock.instant());
    mined.stream()
        .filter(page -> page.next() != null)
        .forEach(page -> pages.putIfAbsent(page.address(), page.next()));
  }

  private static List<AddressIndex.Output> outputs(List<AddressIndex.Page> listed) {
    return listed.stream().flatMap(page -> page.outputs().stream()).toList();
  }
}
