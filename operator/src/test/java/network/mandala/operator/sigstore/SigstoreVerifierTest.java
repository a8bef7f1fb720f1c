package network.mandala.operator.sigstore;

import static network.mandala.operator.sigstore.SigstoreSamples.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import network.mandala.crds.project.SigstoreIdentity;
import network.mandala.http.Json;
import network.mandala.registry.Digest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SigstoreVerifierTest {
  private static final SigstoreVerifier PUBLIC = new SigstoreVerifier("");
  private static final String ARTIFACT = sha256(read("artifact.txt"));

  @Test
  void theShippedRootKnowsWhoSignedWithThePublicInstance() {
    assertThat(PUBLIC.verify(read("public.json"), ARTIFACT))
        .isEqualTo(
            new SigstoreIdentity(
                "https://token.actions.githubusercontent.com",
                "https://github.com/sigstore-conformance/extremely-dangerous-public-oidc-beacon/.github/workflows/extremely-dangerous-oidc-beacon.yml@refs/heads/main"));
  }

  @Test
  void aProvidersRootReplacesTheShippedOne() {
    var own = new SigstoreVerifier(SigstoreSamples.privateRoot());
    var spore = sha256(SigstoreSamples.spore());

    assertThat(own.verify(SigstoreSamples.signature(), spore)).isEqualTo(SigstoreSamples.PUBLISHER);
    assertThatThrownBy(() -> own.verify(read("public.json"), ARTIFACT))
        .isInstanceOf(InvalidSignature.class);
    assertRefused(SigstoreSamples.signature(), spore, "certificate was not valid");
  }

  @Test
  void aSignatureWithATimestampAndAnEntryOfRekorV2IsAccepted() {
    var verifier =
        new SigstoreVerifier(new String(read("rekor2-root.json"), StandardCharsets.UTF_8));

    assertThat(verifier.verify(read("rekor2.json"), ARTIFACT).issuer())
        .isEqualTo("https://token.actions.githubusercontent.com");
  }

  @Test
  void aSignatureOfAnotherFileIsRefused() {
    assertRefused(read("public.json"), sha256(SigstoreSamples.spore()), "digest does not match");
  }

  @Test
  void aSignatureThatWasLoggedAfterItsCertificateExpiredIsRefused() {
    assertRefused(read("logged-late.json"), ARTIFACT, "while its certificate was not valid");
  }

  @Test
  void leavingOutTheSignedTimeDoesNotSaveALateSignature() throws IOException {
    var late = Json.PLAIN.readTree(read("logged-late.json"));
    var entry = (ObjectNode) late.at("/verificationMaterial/tlogEntries/0");

    entry.putObject("inclusionPromise");
    assertRefused(Json.PLAIN.writeValueAsBytes(late), ARTIFACT, "malformed");
    entry.remove("inclusionPromise");
    assertRefused(Json.PLAIN.writeValueAsBytes(late), ARTIFACT, "malformed");
  }

  @Test
  void aSecondLogEntryDoesNotStandInForTheSignedTime() throws IOException {
    var late = Json.PLAIN.readTree(read("logged-late.json"));
    var first = (ObjectNode) late.at("/verificationMaterial/tlogEntries/0");
    late.withObject("/verificationMaterial").withArrayProperty("tlogEntries").add(first.deepCopy());
    first.remove("inclusionPromise");

    assertRefused(Json.PLAIN.writeValueAsBytes(late), ARTIFACT, "no signed time");
  }

  @Test
  void anAttestationAboutAFileIsNoSignatureOfIt() {
    assertRefused(read("attestation.json"), ARTIFACT, "attestation");
  }

  @Test
  void deepNestingIsRefused() throws IOException {
    var nested = Json.PLAIN.readTree(read("public.json"));
    nested
        .withObject("/verificationMaterial/certificate")
        .put("rawBytes", HexFormat.of().parseHex("3080".repeat(20_000)));

    assertRefused(Json.PLAIN.writeValueAsBytes(nested), ARTIFACT, "");
    assertRefused("[".repeat(60_000).getBytes(StandardCharsets.UTF_8), ARTIFACT, "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "/etc/trusted_root.json"})
  void aRootThatIsNoneNamesItsSetting(String root) {
    assertThatThrownBy(() -> new SigstoreVerifier(root))
        .hasMessageContaining("spores.sigstoreTrustedRoot");
  }

  @FuzzTest(maxDuration = "2m")
  void anyBytesAreRefusedWithAReason(byte[] bytes) {
    assertRefused(bytes, "0".repeat(64), "");
  }

  private static void assertRefused(byte[] signature, String sha256, String why) {
    assertThatThrownBy(() -> PUBLIC.verify(signature, sha256))
        .isInstanceOf(InvalidSignature.class)
        .hasMessageContaining(why);
  }

  private static String sha256(byte[] file) {
    return Digest.of(file).value().substring("sha256:".length());
  }
}
