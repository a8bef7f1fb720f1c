package network.mandala.cli.peer.job;

import java.net.URI;
import network.mandala.inference.client.RunnerApiKey;

/**
 * The model as it is served right now.
 *
 * @param contextLength in tokens, for prompt and output together
 * @param address of llama-server; null while that restarts
 */
public record ServedModel(String name, int contextLength, URI address, RunnerApiKey apiKey) {}
