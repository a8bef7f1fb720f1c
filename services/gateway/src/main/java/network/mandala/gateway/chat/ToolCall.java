package network.mandala.gateway.chat;

/** A model's call of a tool, with the JSON arguments as it generated them. */
public record ToolCall(String id, String name, String arguments) {}
