package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The built-in Prometheus drops most series of the kubelet and cAdvisor. */
class KeptSeriesTest {
  private static final Path REPOSITORY = Path.of("../..");
  private static final Pattern SERIES =
      Pattern.compile("\\b(container|kubelet|machine)(_[a-z]+){2,}\\b");
  private static final Pattern KEPT =
      Pattern.compile("\\[__name__], action: keep, regex: \"(.+)\"");

  @Test
  void prometheusKeepsEverySeriesThatIsQueried() throws IOException {
    var kept =
        KEPT.matcher(Files.readString(REPOSITORY.resolve("cluster/addons/prometheus.yaml")))
            .results()
            .map(match -> match.group(1))
            .toList();
    var queried = new TreeSet<String>();
    for (var folder : List.of("billing/src/main", "operator/src/main", "charts/mandala/files")) {
      try (var files = Files.walk(REPOSITORY.resolve(folder))) {
        for (var file : files.filter(one -> one.toString().matches(".*\\.(java|yaml)")).toList()) {
          SERIES.matcher(Files.readString(file)).results().forEach(one -> queried.add(one.group()));
        }
      }
    }

    assertThat(queried).isNotEmpty().allMatch(series -> kept.stream().anyMatch(series::matches));
  }
}
