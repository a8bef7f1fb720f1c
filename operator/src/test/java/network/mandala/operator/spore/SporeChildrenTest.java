package network.mandala.operator.spore;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.crds.reference.EnvSource;
import network.mandala.crds.reference.NamedObject;
import network.mandala.crds.spore.Colour;
import network.mandala.crds.spore.SporeBudget;
import network.mandala.crds.spore.SporeBundle;
import network.mandala.crds.spore.SporeFile;
import network.mandala.crds.spore.SporePlan;
import network.mandala.crds.spore.SporeReason;
import network.mandala.crds.spore.SporeSpec;
import network.mandala.operator.bundle.Bundle;
import network.mandala.operator.bundle.BundleAnswer;
import network.mandala.operator.bundle.SbomAnswer;
import network.mandala.operator.config.SporeConfig;
import network.mandala.operator.testing.Golden;
import org.junit.jupiter.api.Test;

class SporeChildrenTest {

  @Test
  void whatASporeThatNamesNothingIsMadeOf() {
    var world = new World().wants(World.bundle(1));

    Golden.assertMatches("spore-standard", desired(world));
  }

  @Test
  void whatIsThereWhileOneSetTakesOverFromTheOther() {
    var world = new World();
    world.node =
        new SporeConfig(
            1,
            Map.of(),
            Map.of(),
            Map.of("demo", "apparmor/mandala-demo"),
            false,
            World.NO_COLLECTOR,
            "");
    world.wants(World.bundle(1)).step().ready(Colour.BLUE);
    var next =
        new Bundle(
            "b".repeat(64),
            "registry/demo/spore_bundles/image@sha256:" + "2".repeat(64),
            World.KEY,
            "billing",
            "v2.0.0-rc.1",
            "2026-01-01T00:00:00.5+02:00",
            "billing service",
            List.of("$(PORT)", "$HOME", "a b"),
            Map.of("PORT", "1", "PRICE", "$$5", "E.x-1", ""),
            200,
            64,
            300,
            "demo",
            false,
            List.of());
    world.answer = new BundleAnswer.Ready(next);
    world.spec(
        new SporeSpec(
            new SporeBundle(next.digest(), null),
            new SporePlan(1, 9, 9000, null, 3, null),
            new SporeBudget(4, 500, 256),
            "20s",
            "5s",
            "10s",
            null,
            List.of(
                new EnvSource(new NamedObject("keys"), null),
                new EnvSource(null, new NamedObject("settings"))),
            null));
    world.step().ready(Colour.GREEN).after(Duration.ofSeconds(6));
    assertThat(world.serving()).isEqualTo(Colour.GREEN);

    Golden.assertMatches("spore-flip", desired(world));
  }

  @Test
  void filesAreMountedAndTelemetryIsConfiguredBesideTheSignedVariables() {
    var world = new World().wants(World.bundle(1));
    var collector =
        new SporeConfig.Collector(URI.create("http://collector.otel:4318"), "", Map.of(), 4318);
    world.node = new SporeConfig(1, Map.of(), Map.of(), Map.of(), false, collector, "");
    world.spec(
        withFiles(
            world.spec(),
            new SporeFile("/run/secrets", new NamedObject("keys"), null, null),
            new SporeFile("/app/.env", null, new NamedObject("settings"), "env")));

    Golden.assertMatches("spore-files", desired(world));
  }

  @Test
  void changesOfFilesLeaveNoRevisionsBehind() {
    var world = new World().wants(World.bundle(1)).step().ready(Colour.BLUE);
    for (var secret : List.of("a", "b", "c")) {
      world
          .spec(
              withFiles(world.spec(), new SporeFile("/etc/a", new NamedObject(secret), null, null)))
          .step();
    }

    assertThat(world.observed().revisions()).as("the serving and the launching one").hasSize(2);
  }

  @Test
  void aFileMayNotHideTheProgram() {
    var world = new World().wants(World.bundle(1));
    world.spec(
        withFiles(world.spec(), new SporeFile("/app/billing", new NamedObject("a"), null, "a")));

    assertThat(((Plan.Stop) world.step().plan).why().message()).contains("hide the signed program");
  }

  @Test
  void aRequiredSbomHoldsBackNewBundlesOnly() {
    var world = new World().wants(World.bundle(1)).step().ready(Colour.BLUE);
    world.node = new SporeConfig(1, Map.of(), Map.of(), Map.of(), true, World.NO_COLLECTOR, "");
    assertThat(((Plan.Run) world.step().plan).check().rejection()).isNull();

    var waiting = (Plan.Run) world.wants(World.bundle(2)).step().plan;
    assertThat(waiting.check().rejection().reason()).isEqualTo(SporeReason.PENDING);
    assertThat(waiting.targets()).hasSize(1);

    world.sbom = new SbomAnswer.Signed();
    assertThat(((Plan.Run) world.step().plan).targets()).hasSize(2);
  }

  private static SporeSpec withFiles(SporeSpec spec, SporeFile... files) {
    return new SporeSpec(
        spec.bundle(),
        spec.plan(),
        spec.budget(),
        null,
        null,
        null,
        null,
        null,
        null,
        List.of(files),
        true);
  }

  @Test
  void theSameIsWantedTwice() {
    var world = new World().wants(World.bundle(1)).step().ready(Colour.BLUE);
    world.after(Duration.ofMinutes(1));

    assertThat(desired(world)).isEqualTo(desired(world.after(Duration.ofMinutes(1))));
  }

  private static List<HasMetadata> desired(World world) {
    var observed = world.observed();
    return new SporeChildren(observed).desired(Plan.decide(observed, world.now));
  }
}
