package network.mandala.gateway.chat;

import com.fasterxml.jackson.databind.JsonNode;

/** Requires JSON output. A missing schema allows any object. */
public record JsonFormat(String name, JsonNode schema, boolean strict) {}
