package network.mandala.operator.agent.act;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.agent.observe.AgentEventSources;
import network.mandala.operator.registry.TagDigests;
import network.mandala.webhook.rule.ImageName;

/** Tracks which agents wait for a tag's digest, and evicts it after the last one. Thread-safe. */
public final class TagWaiters {

  private final TagDigests tags;
  private final Map<String, String> imagesByUid = new ConcurrentHashMap<>();

  public TagWaiters(TagDigests tags) {
    this.tags = tags;
  }

  void ask(Agent agent, String image) {
    imagesByUid.put(agent.getMetadata().getUid(), image);
    var name = ImageName.parse(image);
    tags.ask(image, name.repository(), name.tagOrDefault());
  }

  /** The status has recorded the digest, or the agent is deleted. */
  void forget(Agent agent) {
    imagesByUid.remove(agent.getMetadata().getUid());
    AgentEventSources.imagesOf(agent).stream()
        .filter(image -> !imagesByUid.containsValue(image))
        .forEach(tags::forget);
  }
}
