package network.mandala.cli.quote;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.price.PriceList;
import network.mandala.manifest.Manifest;
import network.mandala.pricing.PricingContext;
import network.mandala.pricing.Quote;
import network.mandala.terminal.Failure;

/** The agents of a file or a manifest, to be priced without a cluster that checks them. */
public final class AgentsToPrice {
  private static final PriceList FREE = new PriceList(1, Instant.EPOCH, Map.of());

  private final List<QuotedAgent> agents;

  private AgentsToPrice(List<QuotedAgent> agents) {
    this.agents = agents;
  }

  /**
   * @param path a file with Agents, a manifest or its folder
   * @param input read where the path is {@code -}
   */
  public static AgentsToPrice read(Path path, InputStream input) {
    boolean isManifest = path.endsWith(Manifest.FILE) && Files.isRegularFile(path);
    var agents = QuoteSource.read(isManifest ? path.toAbsolutePath().getParent() : path, input);
    agents.forEach(AgentsToPrice::requirePriceable);
    return new AgentsToPrice(agents);
  }

  public Quote quote(PriceList prices, PricingContext circumstances) {
    return agents.stream()
        .map(agent -> Quote.of(agent.name(), agent.spec(), prices, circumstances))
        .reduce(new Quote(List.of()), Quote::plus);
  }

  private static void requirePriceable(QuotedAgent agent) {
    var wrong =
        "agent %s has a wrong value: check the numbers and quantities in its resources, scaling, storage and databases"
            .formatted(agent.name());
    try {
      var quote = Quote.of(agent.name(), agent.spec(), FREE, new PricingContext(false, false));
      if (quote.lines().stream()
          .anyMatch(line -> line.least().signum() < 0 || line.least().compareTo(line.most()) > 0)) {
        throw new Failure(wrong);
      }
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new Failure(wrong, e);
    }
  }
}
