package network.mandala.operator.spore;

import static network.mandala.crds.spore.Colour.BLUE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.crds.project.SigstoreIdentity;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.crds.spore.SporeReason;
import network.mandala.operator.bundle.IdentityAnswer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeylessRolloutTest {
  private static final SigstoreIdentity CI =
      new SigstoreIdentity("https://ci.example", "https://git.example/acme/a@v1");

  private final World world = new World();

  @Test
  void nothingStartsBeforeTheSignaturesAreVerified() {
    world.signers = List.of(signer(CI, List.of(), false));

    world.wants(World.bundle(1)).step();

    assertThat(world.find(BLUE)).isNull();
    assertThat(rejection()).isEqualTo(SporeReason.PENDING);
    assertThat(world.observed().needsIdentity(world.now)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "https://ci.example, https://git.example/acme/a@v1, billing, true",
    "https://ci.example, https://git.example/acme/*, billing, true",
    "https://ci.example, https://git.example/acme/*, other, false",
    "https://ci.example, https://git.example/acm/*, billing, false",
    "https://ci.example, https://git.example/acme/a, billing, false",
    "https://other.example, https://git.example/acme/a@v1, billing, false"
  })
  void issuerIdentityAndAppMustAllFit(String issuer, String identity, String app, boolean starts) {
    world.signers = List.of(signer(new SigstoreIdentity(issuer, identity), List.of(app), false));
    world.identities = found();

    world.wants(World.bundle(1)).step();

    assertThat(world.find(BLUE) != null).isEqualTo(starts);
  }

  @Test
  void aRestartedOperatorNeedsNoRegistryToKeepItOrToRevokeIt() {
    world.signers = List.of(signer(CI, List.of(), false));
    world.identities = found();
    world.wants(World.bundle(1)).step().ready(BLUE);
    world.identities = null;
    world.answer = null;

    world.step();
    assertThat(rejection()).isNull();
    assertThat(world.observed().status().signer().name()).isEqualTo("ci");

    world.signers = List.of(signer(CI, List.of(), true));
    world.step();
    assertThat(world.find(BLUE)).isNull();
    assertThat(((Plan.Stop) world.plan).why().reason()).isEqualTo(SporeReason.SIGNER_REVOKED);
  }

  @Test
  void aTrustedKeyNeedsNoSignatureAndKeepsItsRecord() {
    world.signers = List.of(world.signers.getFirst(), signer(CI, List.of(), false));

    world.wants(World.bundle(1)).step();

    assertThat(world.observed().needsIdentity(world.now)).isFalse();
    assertThat(((Plan.Run) world.plan).check().release().asMap().toString())
        .doesNotContain("identities");
  }

  @Test
  void aProjectWithOnlyIdentitiesIsNotAdvisedToTrustTheKey() {
    var other = new SigstoreIdentity(CI.issuer(), "ann@example.org");
    world.signers = List.of(signer(other, List.of(), false));
    world.identities = found();

    world.wants(World.bundle(1)).step();

    assertThat(((Plan.Stop) world.plan).why().message())
        .contains("--identity")
        .doesNotContain("--public-key");
  }

  @Test
  void podsWhoseRecordsAreLostStayUntilTheSignaturesAreRead() {
    world.signers = List.of(signer(CI, List.of(), false));
    world.identities = found();
    world.wants(World.bundle(1)).step().ready(BLUE);
    world.loseRecords();

    world.identities = null;
    assertThat(world.step().isReady(BLUE)).isTrue();
    world.identities =
        new IdentityAnswer(List.of(), SporeReason.REGISTRY_UNAVAILABLE, "", world.now);
    assertThat(world.step().isReady(BLUE)).isTrue();
    world.identities = new IdentityAnswer(List.of(), SporeReason.SIGNER_NOT_TRUSTED, "", world.now);
    assertThat(world.step().find(BLUE)).isNull();
  }

  @Test
  void revokingAnIdentityAlsoStopsThePodsThatStartedUnderAKey() {
    world.wants(World.bundle(1)).step().ready(BLUE);
    world.signers = List.of(signer(CI, List.of(), false));
    world.identities = found();
    assertThat(world.step().isReady(BLUE)).isTrue();

    world.signers = List.of(signer(CI, List.of(), true));
    world.step();

    assertThat(world.find(BLUE)).isNull();
  }

  private Object rejection() {
    var check = world.plan instanceof Plan.Run run ? run.check() : ((Plan.Stop) world.plan).check();
    return check.rejection() == null ? null : check.rejection().reason();
  }

  private IdentityAnswer found() {
    return new IdentityAnswer(List.of(CI), SporeReason.SIGNER_NOT_TRUSTED, "", world.now);
  }

  private static TrustedSigner signer(
      SigstoreIdentity identity, List<String> apps, boolean revoked) {
    return new TrustedSigner("ci", null, apps, null, null, revoked, null, identity);
  }
}
