package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import network.mandala.crds.format.Formats;

/** How the pods of a project are kept apart from the others and from the node. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Isolation(
    @Default("restricted")
        @JsonPropertyDescription(
            "Pod Security Standard for new pods; baseline allows root. Default restricted.")
        PodSecurity podSecurity,
    @Pattern(Formats.OBJECT_NAME)
        @Size(max = 253)
        @JsonPropertyDescription(
            "RuntimeClass of all pods, such as gVisor or Kata. Changes restart pods.")
        String runtimeClassName,
    @Default("internet")
        @JsonPropertyDescription(
            "Allowed beyond DNS and the namespace. internet excludes private, link-local,"
                + " metadata and cluster addresses. Default internet.")
        Egress egress,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Labels that the nodes of all pods must have. Changes restart pods.")
        Map<String, @Size(max = 63) String> nodeSelector,
    @JsonPropertyDescription("Outgoing ports 25, 465 and 587. Unset: the chart's network.mail.")
        Mail mail) {
  public Isolation {
    podSecurity = podSecurity == null ? PodSecurity.RESTRICTED : podSecurity;
    egress = egress == null ? Egress.INTERNET : egress;
    nodeSelector = nodeSelector == null ? Map.of() : Map.copyOf(nodeSelector);
  }

  /** On any node, with the installation's rule for mail. */
  public Isolation(PodSecurity podSecurity, String runtimeClassName, Egress egress) {
    this(podSecurity, runtimeClassName, egress, null, null);
  }

  /** The isolation of a project that names none. */
  public static Isolation standard() {
    return new Isolation(null, null, null);
  }
}
