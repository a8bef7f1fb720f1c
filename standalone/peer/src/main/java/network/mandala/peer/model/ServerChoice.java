package network.mandala.peer.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.llama.LlamaLocator;
import network.mandala.llama.ModelLoadException;
import network.mandala.network.job.Capacity;
import network.mandala.peer.config.PeerConfig;
import network.mandala.peer.config.Setting;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/** The llama-server that a peer's settings select. */
public record ServerChoice(LlamaLocator locator, Path program) {
  private static final double GIB = 1L << 30;

  /** Throws a {@link Failure} if there is none. */
  public static ServerChoice locate(PeerConfig config) {
    var locator = LlamaLocator.of(System.getenv(), "--llama-server");
    try {
      return new ServerChoice(
          locator, locator.locate(config.findPath(Setting.LLAMA_SERVER).orElse(null)));
    } catch (ModelLoadException e) {
      throw ModelProblem.of(e);
    }
  }

  /** Whether it is the checkout's script, and has never run. */
  public boolean needsImage() {
    return LlamaLocator.isScript(program)
        && !Files.isDirectory(Checkout.cacheOf(locator.environment()).resolve("llama-root"));
  }

  /** The GPUs that the program finds, as the network describes them. */
  public List<Capacity.Gpu> findGpus() throws IOException, InterruptedException {
    return locator.findGpus(program).stream()
        .map(
            gpu ->
                new Capacity.Gpu(
                    gpu.name(), gpu.vendor(), Math.round(gpu.totalBytes() / GIB * 10) / 10.0))
        .toList();
  }
}
