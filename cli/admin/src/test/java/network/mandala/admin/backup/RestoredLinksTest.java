package network.mandala.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;

class RestoredLinksTest {
  @Test
  void aRestoreKeepsLabelsAndEndsInvitationLinks() throws IOException {
    var saved = Json.object().put("apiVersion", "mandala.network/v1alpha1").put("kind", "Project");
    saved
        .withObject("/metadata/annotations")
        .put(
            ResourceAnnotations.MEMBERS,
            Json.text(
                Map.of(
                    "labels",
                    Map.of("02ab", "Ada"),
                    "links",
                    List.of(Map.of("hash", "5d7b4c2a")))));

    var restored = RestoredObject.of(saved, Map.of(), Set.of(), Duration.ZERO);

    assertThat(restored.object().toString()).contains("Ada").doesNotContain("5d7b4c2a");
  }
}
