package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.crds.metadata.LabelKeys;

/** The OpenTelemetry variables of a spore with {@code spec.telemetry}. */
final class SporeTelemetry {
  private static final String POD_NAME = "MANDALA_POD_NAME";

  private SporeTelemetry() {}

  /** By which the project's network policy opens the collector. */
  static Map<String, String> labels(Release release) {
    return release.telemetry() ? Map.of(LabelKeys.TELEMETRY, "true") : Map.of();
  }

  /** Leaves out those that the manifest signs. */
  static List<EnvVar> variables(Observed observed, Release release) {
    if (!release.telemetry()) {
      return List.of();
    }
    var variables = new ArrayList<EnvVar>();
    variables.add(
        new EnvVarBuilder()
            .withName(POD_NAME)
            .withNewValueFrom()
            .withNewFieldRef("v1", "metadata.name")
            .endValueFrom()
            .build());
    variables.add(new EnvVar("OTEL_SERVICE_NAME", observed.name(), null));
    variables.add(new EnvVar("OTEL_RESOURCE_ATTRIBUTES", attributes(observed, release), null));
    var endpoint = observed.settings().spores().collector().endpoint();
    var signed = release.bundle().env();
    if (endpoint != null && !signed.containsKey("OTEL_EXPORTER_OTLP_ENDPOINT")) {
      var url = endpoint.toString().replace("$", "$$");
      variables.add(new EnvVar("OTEL_EXPORTER_OTLP_ENDPOINT", url, null));
      variables.add(new EnvVar("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf", null));
    }
    return variables.stream().filter(variable -> !signed.containsKey(variable.getName())).toList();
  }

  private static String attributes(Observed observed, Release release) {
    var version = URLEncoder.encode(release.bundle().version(), StandardCharsets.UTF_8);
    return String.join(
            ",",
            "service.namespace=" + observed.projectName(),
            "service.instance.id=$(" + POD_NAME + ")",
            "k8s.namespace.name=" + observed.namespace(),
            "k8s.pod.name=$(" + POD_NAME + ")")
        + (version.isEmpty() ? "" : ",service.version=" + version.replace("+", "%20"));
  }
}
