package network.mandala.bridge.deposit;

import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.bridge.chain.AddressIndex;
import network.mandala.bridge.chain.HeadersAtAddress;

/**
 * A network on which deposits are taken.
 *
 * @param index null if only signed payments are taken
 * @param payers identity keys that may ask for an address, or *
 */
record WatchedChain(
    Network network, AddressIndex index, HeadersAtAddress headers, List<String> payers) {}
