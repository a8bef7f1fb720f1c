package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The reply to a deletion. */
record Removed(@JsonPropertyDescription("The name or ID of the removed item.") String removed) {}
