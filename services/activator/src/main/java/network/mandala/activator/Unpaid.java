package network.mandala.activator;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.util.regex.Pattern;
import network.mandala.crds.metadata.ObjectAnnotations;

/**
 * Details for the 402 page of an unfunded project. They are public, so the operator writes nothing
 * private here.
 *
 * @param topUpUrl where its owner can pay; empty: nowhere to link
 * @param topUpText what the provider says about it; may be empty
 * @param address where anybody can pay; may be empty
 * @param bridge its URL; may be empty
 */
record Unpaid(String project, String topUpUrl, String topUpText, String address, String bridge) {
  private static final Pattern ADDRESS = Pattern.compile("[1mn][1-9A-HJ-NP-Za-km-z]{25,34}");

  /** What is safe to paste into a shell. */
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.:/_-]{0,252}");

  /** Without a deposit address. */
  Unpaid(String project, String topUpUrl, String topUpText) {
    this(project, topUpUrl, topUpText, "", "");
  }

  /** Null for an agent whose project pays. */
  static Unpaid of(Lease lease) {
    var annotations = lease.getMetadata().getAnnotations();
    var project = annotations == null ? null : annotations.get(ObjectAnnotations.UNPAID);
    if (project != null && annotations.containsKey(ObjectAnnotations.LIMIT_REACHED)) {
      return new Unpaid(project, "", LimitPage.TEXT);
    }
    return project == null
        ? null
        : new Unpaid(
            project,
            annotations.getOrDefault(ObjectAnnotations.TOP_UP_URL, ""),
            annotations.getOrDefault(ObjectAnnotations.TOP_UP_TEXT, ""),
            annotations.getOrDefault(ObjectAnnotations.TOP_UP_ADDRESS, ""),
            annotations.getOrDefault(ObjectAnnotations.TOP_UP_BRIDGE, ""));
  }

  boolean isLimitReached() {
    return topUpText.equals(LimitPage.TEXT);
  }

  /** Only web links: other schemes could run scripts. */
  boolean hasLink() {
    return topUpUrl.startsWith("https://") || topUpUrl.startsWith("http://");
  }

  boolean hasAddress() {
    return ADDRESS.matcher(address).matches();
  }

  boolean isOnTestnet() {
    return !address.startsWith("1");
  }

  /** A local cluster has such addresses, which no wallet can pay. */
  boolean takesPlayMoney() {
    return address.startsWith("play_money_");
  }

  /** Empty unless its words are plain. */
  String command() {
    return WORD.matcher(project).matches() && WORD.matcher(bridge).matches()
        ? "mandala project topup " + project + " --remote " + bridge
        : "";
  }
}
