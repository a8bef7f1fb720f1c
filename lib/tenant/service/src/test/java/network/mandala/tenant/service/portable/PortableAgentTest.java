package network.mandala.tenant.service.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedAgent;
import org.junit.jupiter.api.Test;

class PortableAgentTest {
  private static final String SHARED =
      "domains: [shop.example.com], sharedDomains: {shop.example.com: 'acme:other'}";

  @Test
  void anArchiveSharesNoDomainAndSaysSo() {
    var agent = imported(SHARED, "");
    agent
        .getMetadata()
        .setManagedFields(
            parse(
                    "metadata: {managedFields: [{manager: kubectl, operation: Update, fieldsV1: {'f:spec': {'f:domains': {}, 'f:sharedDomains': {'f:shop.example.com': {}}}}}]}")
                .getMetadata()
                .getManagedFields());

    var archived = describe(agent);

    assertThat(List.of(archived.spec().toString(), archived.manualFields().toString()))
        .allSatisfy(text -> assertThat(text).contains("domains").doesNotContain("sharedDomains"));
    assertThat(new PortableAgent(agent, List.of(agent)).notes())
        .singleElement()
        .asString()
        .contains("shop.example.com", "mandala domains share");
  }

  @Test
  void anArchiveSaysThatItLacksTheScheduleOfExports() {
    var agent = imported("", "");
    var schedule = new ExportSchedule("id", "https://s3.example.com/shop", 1, 1, 0, null, null);
    agent
        .getMetadata()
        .getAnnotations()
        .put(ResourceAnnotations.EXPORT_SCHEDULE, schedule.annotation());

    assertThat(new PortableAgent(agent, List.of(agent)).notes())
        .singleElement()
        .asString()
        .contains("shop", "mandala agent schedule-export");
  }

  @Test
  void anArchiveThatSharesADomainIsRefused() {
    var spec = Json.object();
    spec.putObject("sharedDomains").put("shop.example.com", "acme:author");
    var archived = new ArchivedAgent("shop", spec, null, null, false, null, null, null);

    assertThatThrownBy(() -> new ImportedAgent(archived))
        .hasMessageContaining("may not set spec.sharedDomains");
  }

  @Test
  void anImportedAgentThatHasNeverRunIsExportedAsItCame() {
    var archived = describe(imported("suspend: true, userNamespace: true", ""));

    assertThat(archived.suspended()).isTrue();
    assertThat(archived.spec().at("/source/image").asText()).isEqualTo("a");
    assertThat(archived.spec().path("userNamespace").asBoolean()).isTrue();
  }

  @Test
  void anImportedAgentIsRefusedWhileItLoadsAndAfterAPushThatHasNotRun() {
    var loading = imported("", "");
    loading.getMetadata().getAnnotations().put(ResourceAnnotations.IMPORTING, "true");
    var pushed = imported("", "");
    pushed.getMetadata().getAnnotations().put(ResourceAnnotations.IMPORTED, "archive older");
    var pushedBack = imported("", "releases: [{id: r1, image: b}]");

    for (var agent : List.of(loading, pushed, pushedBack)) {
      assertThatThrownBy(() -> describe(agent)).hasMessageContaining("has not run yet");
    }
  }

  @Test
  void aVariableWithTheAddressOfAFrontendIsNamed() {
    var main = imported("", "url: 'https://shop.test/', frontendUrl: 'https://web.shop.test/'");
    var service =
        imported(
            "env: {CORS: 'https://web.shop.test', API: 'https://shop.test', ELSE: 'https://cobweb.shop.test'}",
            "");

    assertThat(new PortableAgent(service, List.of(main, service)).notes())
        .singleElement()
        .asString()
        .contains("variable CORS");
  }

  private static ArchivedAgent describe(Agent agent) {
    return new PortableAgent(agent, List.of(agent))
        .describe(List.of(), _ -> null, _ -> Optional.empty());
  }

  private static Agent imported(String spec, String status) {
    return parse(
        "metadata: {name: shop, namespace: demo, annotations: {%s: archive a}}, spec: {source: {image: a}, %s}, status: {%s}"
            .formatted(ResourceAnnotations.IMPORTED, spec, status));
  }

  private static Agent parse(String fields) {
    return Serialization.unmarshal("---\n{" + fields + "}", Agent.class);
  }
}
