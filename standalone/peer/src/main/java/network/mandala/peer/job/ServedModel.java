package network.mandala.peer.job;

import java.net.URI;
import java.util.List;
import network.mandala.inference.client.RunnerApiKey;
import network.mandala.network.job.Capacity;

/**
 * The model as it is served right now.
 *
 * @param contextLength in tokens, for prompt and output together
 * @param address of llama-server; null while that restarts
 * @param gpus those that llama-server finds
 */
public record ServedModel(
    String name, int contextLength, URI address, RunnerApiKey apiKey, List<Capacity.Gpu> gpus) {}
