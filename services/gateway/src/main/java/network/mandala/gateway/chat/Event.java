package network.mandala.gateway.chat;

/** A server-sent event; the name may be empty. */
public record Event(String name, String data) {}
