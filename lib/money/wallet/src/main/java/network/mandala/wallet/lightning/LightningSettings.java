package network.mandala.wallet.lightning;

import java.time.Duration;
import network.mandala.lightning.LndAccess;
import org.jspecify.annotations.Nullable;

/**
 * The provider's LND.
 *
 * @param lnd null if there is none
 * @param bsvPerBtc satoshis of balance that one Bitcoin satoshi buys
 * @param invoiceLife how long an invoice can be paid, and so how long its rate holds
 */
public record LightningSettings(@Nullable LndAccess lnd, int bsvPerBtc, Duration invoiceLife) {}
