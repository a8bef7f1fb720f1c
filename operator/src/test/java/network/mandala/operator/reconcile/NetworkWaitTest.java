package network.mandala.operator.reconcile;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkWaitTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final NetworkWait WAIT = new NetworkWait("builder:2", true);
  private static final String PROJECT = "mandala-project-shop";

  @ParameterizedTest
  @CsvSource({
    "Deployment, mandala-project-shop, network folders",
    "StatefulSet, mandala-project-shop, network folders",
    "CronJob, mandala-project-shop, network folders",
    "Job, mandala-project-shop, network folders",
    "Job, mandala-build-shop, network folders",
    "Deployment, mandala-system, folders"
  })
  void comesFirstInEveryKindOfWorkloadOfAProject(String kind, String namespace, String names) {
    var workload = workload(kind, namespace, "shop:1", 0);

    WAIT.prepend(workload);
    WAIT.prepend(workload);

    assertThat(pod(workload).getInitContainers())
        .extracting(Container::getName)
        .containsExactly(names.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "builder:2, true, fetch, fetch --await-policies, NODE_ADDRESSES",
    "builder:2, false, fetch, fetch, ''",
    "other:1, true, network fetch, '', NODE_ADDRESSES"
  })
  void onlyOurOwnBuildStepWaitsWithoutAContainerForIt(
      String image, boolean awaitsPolicies, String names, String args, String variables) {
    var workload = workload("Job", PROJECT, "shop:1", 0);
    first(workload).setName("fetch");
    first(workload).setImage(image);
    first(workload).setArgs(List.of("fetch"));
    var wait = new NetworkWait("builder:2", awaitsPolicies);

    wait.prepend(workload);
    wait.prepend(workload);

    assertThat(pod(workload).getInitContainers())
        .extracting(Container::getName)
        .containsExactly(names.split(" "));
    assertThat(String.join(" ", first(workload).getArgs())).isEqualTo(args);
    assertThat(first(workload).getEnv().stream().map(EnvVar::getName).collect(joining(" ")))
        .isEqualTo(variables);
  }

  @Test
  void takesTheProgramsResourcesButNoGpu() {
    var workload = workload("Deployment", PROJECT, "shop:1", 0);

    WAIT.prepend(workload);

    assertThat(YAML.asJson(first(workload).getResources()))
        .isEqualTo("{\"limits\":{\"memory\":\"1Gi\"},\"requests\":{\"cpu\":\"50m\"}}");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void waitsForTheDatabasesThatThePodNames(boolean awaitsPolicies) {
    var workload = workload("Job", PROJECT, "shop:1", 0);
    pod(workload)
        .getInitContainers()
        .addAll(NetworkWait.forDatabases("builder:2", List.of("shop-redis:6379")));

    new NetworkWait("builder:2", awaitsPolicies).prepend(workload);

    assertThat(pod(workload).getInitContainers()).hasSize(2);
    assertThat(first(workload).getCommand()).endsWith("-policies=" + awaitsPolicies);
    assertThat(first(workload).getArgs()).containsExactly("shop-redis:6379");
  }

  @Test
  void isLeftOutIfThereIsNothingToWaitFor() {
    var workload = workload("Deployment", PROJECT, "shop:1", 0);

    new NetworkWait("builder:2", false).prepend(workload);

    assertThat(first(workload).getName()).isEqualTo("folders");
  }

  @Test
  void copiesTheInitEvenIfThereIsNothingToWaitFor() {
    var workload = workload("Deployment", PROJECT, "shop:1", 0);
    pod(workload).setVolumes(List.of(ProgramInit.volume()));

    new NetworkWait("builder:2", false).prepend(workload);

    assertThat(first(workload).getCommand()).endsWith("-policies=false", "-init=/.mandala/init");
    assertThat(YAML.asJson(first(workload).getVolumeMounts()))
        .isEqualTo("[{\"mountPath\":\"/.mandala\",\"name\":\"mandala-init\"}]");
  }

  @ParameterizedTest
  @CsvSource({
    "Deployment, 1, shop:1, builder:1",
    "StatefulSet, 1, shop:1, builder:1",
    "Deployment, 1, shop:2, builder:2",
    "Deployment, 0, shop:1, builder:2",
    "CronJob, 0, shop:1, builder:2"
  })
  void aNewImageOfItsOwnReplacesNoReadyPod(
      String kind, int readyPods, String program, String expected) {
    var live = workload(kind, PROJECT, "shop:1", readyPods);
    new NetworkWait("builder:1", true).prepend(live);
    var desired = workload(kind, PROJECT, program, 0);
    WAIT.prepend(desired);

    WAIT.keepImage(desired, live, Object::equals);

    assertThat(first(desired).getImage()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {running: {}}                                            | Creating[]
          {waiting: {reason: PodInitializing}}                     | Creating[]
          {terminated: {exitCode: 0}}                              | Creating[]
          {terminated: {exitCode: 75, message: no policies}}       | NodeError[message=no policies.]
          {terminated: {exitCode: 75}}                             | NodeError[message=The wait for the pod's network was stopped.]
          {waiting: {reason: ImagePullBackOff, message: not found}} | NodeError[message=It cannot pull Mandala's own image (ErrImagePull): not found.]
          """)
  void itsFailureIsNeverTheTenants(String state, String problem) {
    var pod =
        YAML.unmarshal(
            """
            metadata: {name: shop}
            status:
              phase: Pending
              initContainerStatuses: [{name: network, state: %s}]
              containerStatuses: [{name: agent, state: {waiting: {reason: PodInitializing}}}]
            """
                .formatted(state),
            Pod.class);

    assertThat(PodProblem.of(pod, "agent").orElseThrow()).hasToString(problem);
  }

  @ParameterizedTest
  @CsvSource({"0, fetch", "75, network fetch"})
  void countsAmongAPodsStepsOnlyUntilItHasSucceeded(int exitCode, String steps) {
    var pod =
        YAML.unmarshal(
            """
            status:
              initContainerStatuses: [{name: network, state: {terminated: {exitCode: %d}}}]
              containerStatuses: [{name: fetch}]
            """
                .formatted(exitCode),
            Pod.class);

    assertThat(Jobs.containers(pod).map(ContainerStatus::getName))
        .containsExactly(steps.split(" "));
  }

  private static HasMetadata workload(String kind, String namespace, String image, int readyPods) {
    var template =
        """
        {template: {spec: {initContainers: [{name: folders}], containers: [{name: agent, image: '%s', \
        resources: {requests: {cpu: 50m}, limits: {memory: 1Gi, nvidia.com/gpu: 1}}}]}}}"""
            .formatted(image);
    return YAML.unmarshal(
        "apiVersion: %s/v1\nkind: %s\nmetadata: {namespace: %s}\nspec: %s\nstatus: {readyReplicas: %d}"
            .formatted(
                kind.endsWith("Job") ? "batch" : "apps",
                kind,
                namespace,
                kind.equals("CronJob") ? "{jobTemplate: {spec: " + template + "}}" : template,
                readyPods));
  }

  private static PodSpec pod(HasMetadata workload) {
    return PodTemplates.find(workload).orElseThrow().getSpec();
  }

  private static Container first(HasMetadata workload) {
    return pod(workload).getInitContainers().getFirst();
  }
}
