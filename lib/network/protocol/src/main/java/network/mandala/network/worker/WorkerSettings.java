package network.mandala.network.worker;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mandala.network.Timeouts;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.message.ProviderOffering;

/**
 * @param name the {@code node_id} of messages; at most 200 characters
 * @param version of the program
 * @param offering must not block; empty while there is nothing to announce
 * @param onAcknowledged called once for each job that its payer has acknowledged; may block
 */
public record WorkerSettings(
    String name,
    String version,
    Timeouts timeouts,
    Supplier<Optional<ProviderOffering>> offering,
    Consumer<Acknowledgment> onAcknowledged) {}
