package network.mandala.bridge.info;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import network.mandala.tenant.api.schema.Omittable;

/** What a provider knows of the open network. All lists are empty while its market does not run. */
public record OpenNetwork(
    @JsonPropertyDescription("Multiaddresses at which peers reach this provider.")
        List<String> addresses,
    @JsonPropertyDescription("Multiaddresses of the peers that it dials.")
        List<String> bootstrapPeers,
    @JsonPropertyDescription(
            "Up to 50 others that host agents, in their own unchecked words. Those known longest come first.")
        List<OtherProvider> providers) {
  static final OpenNetwork NONE = new OpenNetwork(List.of(), List.of(), List.of());

  record OtherProvider(
      @JsonPropertyDescription("Anyone can announce any name.") String name,
      @Omittable String region,
      String bridgeUrl,
      String peerId) {}
}
