package network.mandala.inference.client;

/** A served model. Its context window covers input and output tokens together. */
public record ModelFacts(String id, int contextWindow) {}
