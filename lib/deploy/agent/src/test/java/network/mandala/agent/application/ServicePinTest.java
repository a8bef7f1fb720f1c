package network.mandala.agent.application;

import static network.mandala.agent.application.AnAgent.named;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.metadata.ResourceAnnotations;
import org.junit.jupiter.api.Test;

class ServicePinTest {
  private static final String API = "shop-api";
  private static final String THIRD = "v3 shop shop-api";

  /** Its first version had no services, and its last has left its release as it was. */
  private static AnAgent shop() {
    return named("shop")
        .of(THIRD)
        .served("v0", "m0")
        .served("v1", "m1", API)
        .served("v2", "m2", API)
        .served("v3", "m2", API);
  }

  private static AnAgent api() {
    return named(API).of(THIRD).served("v1", "a1").served("v2", "a2").served("v3", "a3");
  }

  private static AnAgent following(String release) {
    return api()
        .rolledBackTo(release)
        .annotated(ResourceAnnotations.ROLLED_BACK_WITH_MAIN, release);
  }

  private static Optional<ServicePin> due(AnAgent service, AnAgent main) {
    return ServicePin.due(service.build(), main.build());
  }

  @Test
  void aServiceGoesToTheReleaseThatServedWithThatOfItsMainAgent() {
    assertThat(due(api(), shop().rolledBackTo("m1"))).contains(new ServicePin("a1"));
    assertThat(due(following("a1"), shop().rolledBackTo("m1"))).isEmpty();
  }

  @Test
  void aReleaseOfSeveralVersionsMeansTheLatestUnlessOneIsNamed() {
    assertThat(due(api(), shop().rolledBackTo("m2"))).contains(new ServicePin("a3"));
    assertThat(
            due(
                api(),
                shop().rolledBackTo("m2").annotated(ResourceAnnotations.ROLLBACK_VERSION, "v2")))
        .contains(new ServicePin("a2"));
  }

  @Test
  void aServiceStaysWhileItsMainAgentHasNotGoneBack() {
    assertThat(due(api(), shop().rolledBackTo("m1").serving("m2"))).contains(new ServicePin("a3"));
  }

  @Test
  void aServiceThatMissedAVersionGoesToWhatItServedThen() {
    var service = named(API).of(THIRD).served("v1", "a1").served("v3", "a3");

    assertThat(
            due(
                service,
                shop().rolledBackTo("m2").annotated(ResourceAnnotations.ROLLBACK_VERSION, "v2")))
        .contains(new ServicePin("a1"));
  }

  @Test
  void aServiceThatCameLaterIsAbsentAndOneThatLeftEarlierIsFree() {
    var main = shop().rolledBackTo("m0").build();

    assertThat(Pairing.of(api().build(), main)).isEqualTo(new Pairing.Absent());
    assertThat(Pairing.of(named("shop-old").released("o1", null).build(), main))
        .isEqualTo(new Pairing.Free());
  }

  @Test
  void releasesWithoutVersionsArePairedByTheirCommitsOrStay() {
    var main = named("shop").released("m0", null).released("m1", "c1").released("m2", "c2");
    var service = named(API).released("a1", "c1").released("a2", "c2").build();

    assertThat(Pairing.of(service, main.rolledBackTo("m1").build()))
        .isEqualTo(new Pairing.Together("a1"));
    assertThat(Pairing.of(service, main.rolledBackTo("m0").build()))
        .isEqualTo(new Pairing.Unknown("a2"));
  }

  @Test
  void aServiceWhoseReleaseIsNoLongerKeptStays() {
    var service = api().with("/status", "releases", List.of(Map.of("id", "a3"))).build();

    assertThat(Pairing.of(service, shop().rolledBackTo("m1").build()))
        .isEqualTo(new Pairing.Unknown("a3"));
  }

  @Test
  void theEndOfTheRollbackFreesAServiceUnlessAPushIsOnItsWay() {
    assertThat(due(following("a1"), shop())).contains(new ServicePin(null));
    assertThat(due(following("a1"), shop().of("v4 shop shop-api"))).isEmpty();
  }

  @Test
  void aServiceThatWasRolledBackAloneStays() {
    assertThat(due(api().rolledBackTo("a2"), shop())).isEmpty();
    assertThat(due(api().rolledBackTo("a2"), shop().rolledBackTo("m1"))).isEmpty();
  }

  @Test
  void theSameContentKeepsItsVersionOnlyUntilOtherContentComes() {
    var agents = List.of("shop", API);
    var first = ApplicationVersion.after("", "one", agents);
    var second = ApplicationVersion.after(first.annotation(), "two", agents);

    assertThat(ApplicationVersion.after(first.annotation(), "one", agents)).isEqualTo(first);
    assertThat(ApplicationVersion.after(second.annotation(), "one", agents)).isNotIn(first, second);
  }
}
