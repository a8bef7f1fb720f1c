package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.operator.bundle.Bundles;
import network.mandala.operator.bundle.Identities;
import network.mandala.operator.bundle.Sboms;
import network.mandala.operator.controller.ControllerContext;
import network.mandala.operator.image.ProviderImages;
import network.mandala.operator.usage.Measurements;

/** The entry point of this package: wires the controller and registers it. */
public final class SporeController {

  private SporeController() {}

  /** Registers the controller and returns the pods of all spores, for billing. */
  public static Supplier<Stream<Pod>> register(ControllerContext context) throws IOException {
    var config = context.config();
    var platform = context.platform();
    var lifecycle = context.lifecycle();
    var eventSources = new SporeEventSources(context.stale());
    var bundles =
        new Bundles(
            ProviderImages.of(config, context.registry()),
            config.images().python(),
            config.spores().maxBundleBytes(),
            platform.metrics(),
            platform.clock());
    lifecycle.closeOnShutdown(bundles).onAnswer(eventSources::wake);
    context.cleaner().onDelete(bundles::forgetImage);
    var sboms = new Sboms(context.registry(), platform.clock());
    lifecycle.closeOnShutdown(sboms).onAnswer(eventSources::wake);
    var identities =
        new Identities(context.registry(), config.spores().sigstoreTrustedRoot(), platform.clock());
    lifecycle.closeOnShutdown(identities).onAnswer(eventSources::wake);
    var measurements = new Measurements(config.prometheus(), platform.clock());
    lifecycle.closeOnShutdown(measurements).onRound(() -> eventSources.wakeMeasured(measurements));
    lifecycle.onLeading(measurements::start);
    context.register(
        new SporeReconciler(
            platform,
            SporeSettings.of(config),
            bundles,
            sboms,
            identities,
            context.ledger(),
            measurements,
            eventSources));
    return eventSources::cachedPods;
  }
}
