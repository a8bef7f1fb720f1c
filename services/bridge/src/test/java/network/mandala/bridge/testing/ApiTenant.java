package network.mandala.bridge.testing;

import static network.mandala.ledger.Fixtures.openAccount;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.Ledger;
import org.awaitility.Awaitility;

/** The owner of a ready project, whose answers are checked against the OpenAPI document. */
public record ApiTenant(RawClient client, Documented documented, String project) {
  /** Does what the operator would, but for the registry's credential. */
  public static ApiTenant create(
      RunningBridge bridge, ApiServer api, Ledger ledger, String keyDigits, long satoshis) {
    var person = bridge.person(keyDigits);
    var id = person.createProject();
    var namespace = Namespaces.ofProject(id);
    bridge.give(id, namespace);
    var ready =
        new ConditionBuilder()
            .withType("Ready")
            .withStatus("True")
            .withReason("Ready")
            .withMessage("ok")
            .withLastTransitionTime("2026-01-01T00:00:00Z")
            .build();
    var project = api.client().resources(Project.class).withName(id).get();
    project.setStatus(new ProjectStatus(1L, id, namespace, null, null, null, List.of(ready)));
    api.client().resource(project).updateStatus();
    openAccount(ledger, id, namespace, Network.MAIN);
    if (satoshis > 0) {
      ledger.journal().welcome(id, Satoshis.of(satoshis));
    }
    var tenant =
        new ApiTenant(
            person.client(),
            new Documented(person.client().plain("GET", "/v2/openapi.json", "").body()),
            id);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                tenant
                    .send("GET", "/v2/projects/{id}", "", Map.of())
                    .body()
                    .path("state")
                    .asText()
                    .equals("READY"));
    return tenant;
  }

  public String namespace() {
    return Namespaces.ofProject(project);
  }

  /** Returns the result. The JSON may have single quotes. */
  public JsonNode call(String operation, String json) {
    return ok("POST", "/v2/projects/{id}/operations/" + operation, json, Map.of()).path("result");
  }

  /** Returns the problem's detail. */
  public String refused(String operation, String json, int status) {
    var answer = send("POST", "/v2/projects/{id}/operations/" + operation, json, Map.of());
    assertThat(answer.status()).as(answer.toString()).isEqualTo(status);
    return answer.body().path("detail").asText();
  }

  public JsonNode ok(String method, String route, String json, Map<String, String> headers) {
    var answer = send(method, route, json, headers);
    assertThat(answer.status()).as(answer.toString()).isBetween(200, 201);
    assertThat(
            documented.faults(
                method,
                route,
                answer.status(),
                "application/json",
                withoutMetadata(answer.body().deepCopy())))
        .isEmpty();
    return answer.body();
  }

  public RawClient.Answer send(
      String method, String route, String json, Map<String, String> headers) {
    var all = new HashMap<>(headers);
    if (!json.isEmpty()) {
      all.put("content-type", "application/json");
    }
    return client.send(
        client.sign(
            method, route.replace("{id}", project), all, RawClient.utf8(json.replace('\'', '"'))));
  }

  /** The document describes only the part of Kubernetes' own fields that clients read. */
  private static JsonNode withoutMetadata(JsonNode tree) {
    if (tree.path("metadata") instanceof ObjectNode metadata) {
      metadata.retain("name", "generation");
      ((ObjectNode) tree).remove(List.of("apiVersion", "kind"));
    }
    tree.forEach(ApiTenant::withoutMetadata);
    return tree;
  }
}
