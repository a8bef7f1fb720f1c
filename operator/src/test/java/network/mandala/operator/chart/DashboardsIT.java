package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.awt.Rectangle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The chart's Grafana dashboards. */
class DashboardsIT {

  private static final String VALUES = "domain=a.example,crds.install=false";
  private static final Pattern METRIC = Pattern.compile("\\b(mandala|node)_\\w+");
  private static final Pattern GROUPING = Pattern.compile("by \\(([^)]+)\\)");
  private static final Pattern MATCHER = Pattern.compile("(\\w+)=\"(\\w+)\"");

  private static final List<JsonNode> dashboards = new ArrayList<>();

  @BeforeAll
  static void render() throws Exception {
    for (var map : configMaps(VALUES + ",metrics.dashboards.enabled=true")) {
      dashboards.add(new ObjectMapper().readTree(map.path("data").elements().next().asText()));
    }
  }

  @Test
  void theSidecarFindsThemOnlyWhenTheyAreEnabled() throws Exception {
    assertThat(configMaps(VALUES)).isEmpty();
    assertThat(dashboards)
        .extracting(dashboard -> dashboard.path("uid").asText())
        .containsExactly("mandala-money", "mandala-overview");
  }

  @Test
  void queriesUseOnlyDocumentedSeriesAndLabels() throws IOException {
    var rows = documentedSeries();
    var queries = dashboards.stream().flatMap(it -> it.findValuesAsText("expr").stream()).toList();

    assertThat(queries).isNotEmpty().allSatisfy(query -> assertDocumented(query, rows));
  }

  @Test
  void panelsFitTheGridWithoutOverlapping() {
    for (var dashboard : dashboards) {
      var placed = new ArrayList<Rectangle>();
      for (var at : dashboard.findValues("gridPos")) {
        var panel =
            new Rectangle(
                at.get("x").asInt(), at.get("y").asInt(), at.get("w").asInt(), at.get("h").asInt());
        assertThat(panel.x + panel.width).isLessThanOrEqualTo(24);
        assertThat(placed).noneMatch(panel::intersects);
        placed.add(panel);
      }
      assertThat(placed).isNotEmpty();
    }
  }

  private static void assertDocumented(String query, Map<String, String> rows) {
    var used = METRIC.matcher(query).results().map(MatchResult::group).toList();
    assertThat(used).hasSize(1).isSubsetOf(rows.keySet());
    var row = rows.get(used.getFirst());
    GROUPING
        .matcher(query)
        .results()
        .flatMap(labels -> Pattern.compile(", ").splitAsStream(labels.group(1)))
        // Prometheus adds these.
        .filter(label -> !List.of("le", "exported_namespace").contains(label))
        .forEach(label -> assertThat(row).contains("`" + label + "`"));
    MATCHER
        .matcher(query)
        .results()
        .forEach(it -> assertThat(row).contains("`" + it.group(1) + "`", it.group(2)));
  }

  /** The labels column of each series, with the suffixes that histograms and summaries have. */
  private static Map<String, String> documentedSeries() throws IOException {
    var series = new HashMap<String, String>();
    for (var line : Files.readAllLines(Path.of("../docs/reference/metrics.md"))) {
      if (line.startsWith("| `")) {
        var cells = line.split("\\|", -1);
        var suffixes =
            cells[1].contains("(histogram")
                ? List.of("_bucket", "_count")
                : List.of(cells[1].contains("(summary") ? "_count" : "");
        METRIC
            .matcher(cells[1])
            .results()
            .forEach(
                name -> suffixes.forEach(suffix -> series.put(name.group() + suffix, cells[2])));
      }
    }
    return series;
  }

  private static List<JsonNode> configMaps(String values) throws Exception {
    return Helm.ofKind(Helm.objects("--set", values), "ConfigMap").stream()
        .filter(map -> map.at("/metadata/labels/grafana_dashboard").asText().equals("1"))
        .toList();
  }
}
