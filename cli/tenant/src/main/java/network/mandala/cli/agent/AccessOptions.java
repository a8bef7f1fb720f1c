package network.mandala.cli.agent;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.agent.Access;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.terminal.Failure;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options about who may call an agent. What they leave out stays as it is. */
final class AccessOptions {
  private static final Pattern PRICE = Pattern.compile("(?:(.+)=)?([0-9]{1,18})");

  @Option(
      names = "--access",
      paramLabel = "WHO",
      converter = AccessConverter.class,
      description =
          "public: anybody. members: the project's tokens and signed-in members. private: only the project's agents. Default: as before, at first public.")
  private Access access;

  @Option(
      names = "--open-path",
      paramLabel = "PATH",
      description =
          "Let anybody call this path and those below it for free; may be repeated. Replaces the earlier ones.")
  private List<String> openPaths = List.of();

  @Option(names = "--no-open-paths", description = "Remove the open paths.")
  private boolean noOpenPaths;

  @Option(
      names = "--price",
      paramLabel = "[PATH=]SATOSHIS",
      description =
          "What others pay for each call, or for one below PATH; may be repeated. Paths replace the earlier ones.")
  private List<String> prices = List.of();

  @Option(names = "--no-price", description = "Remove the earlier prices.")
  private boolean noPrice;

  AccessChoice choice() {
    var byPath = new HashMap<String, Long>();
    for (var price : prices) {
      var parts = PRICE.matcher(price);
      if (!parts.matches()) {
        throw new Failure(
            "--price takes whole satoshis, such as 10 or /reports=50, not '%.60s'"
                .formatted(price));
      }
      if (byPath.put(Objects.toString(parts.group(1), ""), Long.valueOf(parts.group(2))) != null) {
        throw new Failure("--price %.60s names a price for the second time".formatted(price));
      }
    }
    if (noPrice) {
      byPath.putIfAbsent("", 0L);
    }
    var satoshis = byPath.remove("");
    return new AccessChoice(
        access,
        openPaths.isEmpty() && !noOpenPaths ? null : openPaths,
        satoshis,
        byPath.isEmpty() && !noPrice ? null : byPath);
  }

  /** Reads the words of {@code spec.access}. */
  static final class AccessConverter implements ITypeConverter<Access> {
    @Override
    public Access convert(String word) {
      return Stream.of(Access.values())
          .filter(access -> access.name().equalsIgnoreCase(word))
          .findFirst()
          .orElseThrow(() -> new TypeConversionException("write public, members or private"));
    }
  }
}
