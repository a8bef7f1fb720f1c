package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.testing.ApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The default image of MongoDB. An older release cannot open what a newer one wrote. */
class MongoImageIT {
  private static final String FLOATING = "docker.io/library/mongo:8";
  private static final String PINNED = "docker\\.io/library/mongo:8\\.0\\.\\d+";

  @RegisterExtension static final ApiServer API = ApiServer.alone();

  @Test
  void isPinnedToTheTestedSeriesOnlyWhereNoNewerOneCanHaveRun() throws Exception {
    assertThat(install("")).as("new").matches(PINNED);
    assertThat(install("")).as("upgraded").matches(PINNED);
    assertThat(install(FLOATING)).as("as in earlier releases").isEqualTo(FLOATING);
    assertThat(install("")).as("upgraded from those").isEqualTo(FLOATING);

    helm("uninstall", "mandala");
    API.client()
        .resource(
            "apiVersion: mandala.network/v1alpha1\nkind: Project\nmetadata: {name: demo}\nspec: {}")
        .create();
    assertThat(install("")).as("installed again over its projects").isEqualTo(FLOATING);
  }

  @Test
  void floatsInARenderingThatCannotSeeTheCluster() throws Exception {
    var objects = Helm.objects("--values", Helm.LOCAL, "--set", "images.mongo=");
    var config = Helm.named(objects, "ConfigMap", "mandala-operator").at("/data/config.yaml");

    assertThat(Helm.yaml(config.asText()).at("/images/mongo").asText()).isEqualTo(FLOATING);
  }

  private static String install(String image) throws Exception {
    helm(
        "upgrade",
        "--install",
        "mandala",
        Helm.CHART.toString(),
        "--create-namespace",
        "--values=" + Helm.LOCAL,
        "--set=crds.install=false,token.clusterIP=,registry.clusterIP=,bridge.service.clusterIP=",
        "--set=images.mongo=" + image);
    var config =
        API.client().configMaps().inNamespace("mandala-system").withName("mandala-operator").get();
    return Helm.yaml(config.getData().get("config.yaml")).at("/images/mongo").asText();
  }

  private static void helm(String... arguments) throws Exception {
    var all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--namespace=mandala-system", "--kubeconfig=" + API.kubeconfig()));
    var outcome = Helm.run(all);
    assertThat(outcome.code()).as(outcome.output()).isZero();
  }
}
