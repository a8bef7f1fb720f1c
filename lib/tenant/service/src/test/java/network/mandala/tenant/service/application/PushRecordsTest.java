package network.mandala.tenant.service.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import network.mandala.agent.application.ApplicationVersion;
import network.mandala.agent.application.NamedVolume;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.tenant.api.request.Push;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushRecordsTest {
  @ParameterizedTest
  @CsvSource({"'', true", "'mandala.network/preview: shop-pr-1', false"})
  void aPushOfOneServiceEndsWhatItsRepositoryHasPlanned(String labels, boolean ends) {
    var written =
        Serialization.unmarshal(
            "---\n{metadata: {name: shop-api, labels: {%s}, annotations: {%s: a}}, spec: {}}"
                .formatted(labels, ResourceAnnotations.PARENT_FIELDS),
            Agent.class);
    var push = new Push(null, null, null, null, "example.org/a:1", null, false, false);

    assertThat(
            PushRecords.corrections(push, written).containsKey(ResourceAnnotations.PARENT_FIELDS))
        .isEqualTo(ends);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      shop-store | /data | notes   | {"/data":"notes"}
      shop-store | /srv  | notes   | {"/srv":"notes"}
      shop       | /data | notes   | {}
      shop-store | /srv  | uploads | {"/data":"notes","/srv":"uploads"}
      shop       | /data | uploads | {"/data":"notes"}
      """)
  void aServiceThatNeverServedLosesANameThatMoves(
      String agent, String folder, String name, String recorded) {
    var before =
        Serialization.unmarshal(
            """
            metadata: {name: shop-store, annotations: {%s: '{"/data":"notes"}'}}
            spec: {storage: {mountPath: /data}}
            """
                .formatted(ResourceAnnotations.VOLUME_NAMES),
            Agent.class);
    var planned = Json.object();
    var version = new ApplicationVersion("v2", List.of("shop", "shop-store"));
    PushRecords.put("shop-store", planned, version, List.of(new NamedVolume(agent, folder, name)));
    var push =
        new Push(null, null, null, null, "example.org/a:1", null, false, false, planned, null);

    assertThat(PushRecords.annotations("shop-store", push, before))
        .containsEntry(ResourceAnnotations.VOLUME_NAMES, recorded);
  }
}
