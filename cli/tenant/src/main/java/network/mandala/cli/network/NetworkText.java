package network.mandala.cli.network;

import java.math.BigDecimal;
import java.util.ArrayList;
import network.mandala.network.buyer.Experience;
import network.mandala.network.message.ProviderOffering;

/** Words that offers and lists of providers share. */
public final class NetworkText {
  private NetworkText() {}

  public static String satoshis(long amount) {
    return amount + (amount == 1 ? " satoshi" : " satoshis");
  }

  /** Millisatoshis as satoshis, exactly. */
  public static String decimal(long millisatoshis) {
    return BigDecimal.valueOf(millisatoshis, 3).stripTrailingZeros().toPlainString();
  }

  public static String price(ProviderOffering.Model model) {
    var parts = new ArrayList<String>();
    if (model.inputMillisatoshis() > 0) {
      parts.add(decimal(model.inputMillisatoshis()) + " sat/1000 input tokens");
    }
    if (model.outputMillisatoshis() > 0) {
      parts.add(decimal(model.outputMillisatoshis()) + " sat/1000 output tokens");
    }
    if (model.timeMillisatoshis() > 0) {
      parts.add(decimal(model.timeMillisatoshis()) + " sat/1000 s");
    }
    return parts.isEmpty() ? "free" : String.join(" + ", parts);
  }

  public static String experience(Experience experience) {
    return experience.equals(Experience.NONE)
        ? "none"
        : "%d done, %d failed".formatted(experience.completed(), experience.failed());
  }
}
