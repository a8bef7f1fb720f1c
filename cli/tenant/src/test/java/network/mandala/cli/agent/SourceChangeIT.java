package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.agent.spec.FieldOwners;
import network.mandala.agent.spec.MarkReader;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSource;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.kubernetes.FieldManager;
import network.mandala.tenant.service.data.AgentUpdate;
import network.mandala.tenant.service.data.AgentWriter;
import network.mandala.tenant.service.data.DataGuard;
import network.mandala.tenant.service.push.RememberedOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A push in place of a repository, whose fields the operator, a webhook and kubectl wrote. */
class SourceChangeIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();

  private static final String ARTIFACT = "demo/shop/source@sha256:" + "a".repeat(64);
  private static final String IMAGE = "{source: {image: 'shop:1'}, ports: []}";
  private static final FieldManager KUBECTL = new FieldManager("kubectl");

  private final String namespace = "source-" + UUID.randomUUID();

  @BeforeEach
  void followARepository() {
    API.client().resource(TestResources.namespace(namespace)).create();
    push("{source: {git: {url: 'https://git.test/ada/shop'}}, databases: {redis: {size: 1Gi}}}");
    merge(
        new FieldManager("operator"),
        """
        source: {artifact: '%s', commit: %s}
        runtime: node
        build: {directory: api}
        env: {MODE: planned}
        releaseCommand: migrate
        healthCheck: {path: /up}
        storage: {mountPath: /data}
        """
            .formatted(ARTIFACT, "c".repeat(40)));
    merge(FieldManager.BRIDGE, "source: {git: {requestedAt: '2026-01-01T00:00:00Z'}}");
  }

  @Test
  void aFolderKeepsTheDataAndWhatKubectlSetButNotThePlan() {
    merge(KUBECTL, "{build: {npmrc: {name: npm, key: rc}}, env: {COLOR: red}}");

    var spec = push("{source: {artifact: '%s'}, runtime: node}".formatted(ARTIFACT)).getSpec();

    assertThat(spec.source()).isEqualTo(new AgentSource(null, ARTIFACT));
    assertThat(spec.releaseCommand()).isNull();
    assertThat(spec.build().directory()).isNull();
    assertThat(spec.build().npmrc()).isNotNull();
    assertThat(spec.env()).isEqualTo(Map.of("COLOR", "red"));
    assertThat(spec.storage().mountPath()).isEqualTo("/data");
  }

  @Test
  void anImageTakesThePlaceOfTheBuild() {
    var spec = push(IMAGE).getSpec();

    assertThat(spec.source()).isEqualTo(new AgentSource("shop:1", null));
    assertThat(spec.healthCheck()).isNull();
    assertThat(spec.ports()).isEqualTo(List.of());
  }

  @Test
  void anotherServiceOfTheRepositoryLosesItsPlanToo() {
    var operator = new FieldManager("operator");
    merge(operator, "source: {git: null}");
    var parent =
        "ownerReferences: [{apiVersion: mandala.network/v1alpha1, kind: Agent, name: mall, uid: a}]";
    operator.merge(agent(), Map.of("metadata", fields(parent)));

    var spec = push("{source: {artifact: '%s'}, runtime: node}".formatted(ARTIFACT)).getSpec();

    assertThat(spec.releaseCommand()).isNull();
    assertThat(spec.source().commit()).isNull();
  }

  @Test
  void theGuardNamesOnlyTheDataThatWouldGo() {
    var guard = new DataGuard(API.client(), FieldManager.BRIDGE, namespace);

    assertThatThrownBy(() -> guard.admit("shop", update(IMAGE), DataGuard.Intent.KEEP))
        .hasMessageContaining("would lose its redis database with its backups.");
  }

  @Test
  void aRefusedPushLeavesThePlanToTheRepository() {
    assertThatThrownBy(() -> push("{source: {image: 'shop:1'}, runtime: node}"))
        .isInstanceOf(KubernetesClientException.class);

    assertThat(RememberedOptions.of(agent().get()).environment()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aPushThatIsCutOffLeavesNothingOfThePlanToThePerson(int write) {
    var folder = "{source: {artifact: '%s'}, runtime: go, env: {OWN: a}, models: {}}";
    Runnable cut =
        () -> {
          throw new CancellationException();
        };

    assertThatThrownBy(() -> pushWith(write, cut, folder.formatted(ARTIFACT))).isNotNull();

    var left = agent().get();
    assertThat(RememberedOptions.of(left).environment())
        .isEqualTo(left.getSpec().source().git() == null ? Map.of("OWN", "a") : Map.of());
    var next = push("{source: {artifact: '%s'}, runtime: node}".formatted(ARTIFACT)).getSpec();
    assertThat(next.env()).isEmpty();
    assertThat(next.models()).isNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aConcurrentWriterKeepsItsField(int write) {
    Runnable other = () -> merge(KUBECTL, "env: {COLOR: red}");

    var _ = catchThrowable(() -> pushWith(write, other, IMAGE));

    assertThat(agent().get().getMetadata().getManagedFields())
        .filteredOn(entry -> Serialization.asJson(entry).contains("f:COLOR"))
        .extracting(ManagedFieldsEntry::getManager)
        .containsExactly("kubectl");
    assertThat(push(IMAGE).getSpec().env()).isEqualTo(Map.of("COLOR", "red"));
  }

  @Test
  void aPushEndsAPinAndAPriceInTheSameGeneration() {
    push(IMAGE.replace("[]", "[80]"));
    merge(KUBECTL, "{release: shop-abcdef12, price: {satoshis: 5}}");
    long before = agent().get().getMetadata().getGeneration();

    var pushed = push("{source: {image: 'shop:2'}, access: members}");

    assertThat(pushed.getMetadata().getGeneration()).isEqualTo(before + 1);
    assertThat(pushed.getSpec().release()).isNull();
    assertThat(pushed.getSpec().price()).isNull();
  }

  @Test
  void aPlainApplyOfAnEarlierReleaseRemovesWhatTheChangeOfSourceWrote() {
    push(
        "{source: {image: 'shop:1'}, secretEnv: {A: {name: a, key: a}, B: {name: b, key: b}}, models: {}}");

    var older = "{source: {image: 'shop:2'}, secretEnv: {A: {name: a, key: a}}}";
    FieldManager.BRIDGE.apply(API.client(), Agent.class, namespace, "shop", fields(older));

    assertThat(agent().get().getSpec().secretEnv()).containsOnlyKeys("A");
    assertThat(agent().get().getSpec().models()).isNull();
  }

  @Test
  void aSettingDoesNotCarryAPlannedSectionIntoAnImage() {
    FieldOwners.SETTER.merge(
        agent(),
        fields(
            "{metadata: {annotations: {%s: healthCheck.startupSeconds}}, spec: {healthCheck: {startupSeconds: 600}}}"
                .formatted(ResourceAnnotations.SET_FIELDS)));

    var pushed = push("source: {image: 'shop:1'}");

    assertThat(pushed.getSpec().healthCheck()).isNull();
    assertThat(MarkReader.read(pushed).settings()).isEmpty();
  }

  /** Runs the event before the push's write of this number. */
  private void pushWith(int write, Runnable event, String spec) {
    var writes = new AtomicInteger();
    var interceptor =
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (request.method().equals("PATCH") && writes.incrementAndGet() == write) {
              event.run();
            }
          }
        };
    try (var client =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(API.client().getConfiguration())
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .withHttpClientBuilderConsumer(
                http -> http.addOrReplaceInterceptor("test", interceptor))
            .build()) {
      push(client, spec);
    }
  }

  private Agent push(String spec) {
    return push(API.client(), spec);
  }

  private Agent push(KubernetesClient client, String spec) {
    return new AgentWriter(client, FieldManager.BRIDGE, namespace)
        .push("shop", update(spec), _ -> Map.of());
  }

  private AgentUpdate update(String spec) {
    return AgentUpdate.ofUpload(FieldManager.BRIDGE, agent().get(), fields(spec), Map.of());
  }

  private void merge(FieldManager manager, String spec) {
    manager.merge(agent(), Map.of("spec", fields(spec)));
  }

  private Resource<Agent> agent() {
    return API.client().resources(Agent.class).inNamespace(namespace).withName("shop");
  }

  private static Map<String, Object> fields(String yaml) {
    return Serialization.unmarshal("---\n" + yaml, new TypeReference<Map<String, Object>>() {});
  }
}
