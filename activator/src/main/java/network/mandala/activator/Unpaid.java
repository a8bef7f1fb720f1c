package network.mandala.activator;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import network.mandala.crds.agent.AgentActivity;

/**
 * Details for the 402 page of an unfunded project. They are public, so the operator writes nothing
 * private here.
 *
 * @param topUpUrl where its owner can pay; empty: nowhere to link
 * @param topUpText what the provider says about it; may be empty
 */
record Unpaid(String project, String topUpUrl, String topUpText) {

  /** Null for an agent whose project pays. */
  static Unpaid of(Lease lease) {
    var annotations = lease.getMetadata().getAnnotations();
    var project = annotations == null ? null : annotations.get(AgentActivity.UNPAID);
    if (project != null && annotations.containsKey(AgentActivity.LIMIT_REACHED)) {
      return new Unpaid(project, "", LimitPage.TEXT);
    }
    return project == null
        ? null
        : new Unpaid(
            project,
            annotations.getOrDefault(AgentActivity.TOP_UP_URL, ""),
            annotations.getOrDefault(AgentActivity.TOP_UP_TEXT, ""));
  }

  boolean isLimitReached() {
    return topUpText.equals(LimitPage.TEXT);
  }

  /** Only web links: other schemes could run scripts. */
  boolean hasLink() {
    return topUpUrl.startsWith("https://") || topUpUrl.startsWith("http://");
  }
}
