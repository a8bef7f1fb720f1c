package network.mandala.identity.spore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SbomAttestationTest {
  private static final SporeKey KEY = SporeKey.generate(new SecureRandom());
  private static final String DIGEST = "a".repeat(64);
  private static final String SBOM =
      "{\"bomFormat\":\"CycloneDX\",\"x\":[1,-2.5e3,true,null,{\"größe\":\"%s\"}]}";

  private static byte[] sign(String sbom) {
    return SbomAttestation.sign(sbom.getBytes(UTF_8), DIGEST, KEY);
  }

  private static void verify(byte[] attestation) {
    SbomAttestation.verify(attestation, DIGEST, KEY.publicKey());
  }

  @Test
  void signsTheStatementAsDsseEncodesIt() {
    var words = new String(sign(SBOM), UTF_8).split("\"");
    var statement = Base64.getDecoder().decode(words[7]);
    var text = new String(statement, UTF_8);

    var encoded = "DSSEv1 28 application/vnd.in-toto+json " + statement.length + " " + text;

    assertThat(
            KEY.publicKey().verify(encoded.getBytes(UTF_8), Base64.getDecoder().decode(words[13])))
        .isTrue();
    assertThat(text).contains("\"digest\":{\"sha256\":\"" + DIGEST, "\"predicate\":" + SBOM);
  }

  @Test
  void takesAnSbomAsWindowsSavesIt() {
    assertThatCode(() -> verify(sign("\uFEFF" + SBOM + "\r\n"))).doesNotThrowAnyException();
  }

  @Test
  void holdsOnlyForItsBundleAndItsSigner() {
    var other = SporeKey.generate(new SecureRandom()).publicKey();

    assertThatThrownBy(() -> SbomAttestation.verify(sign(SBOM), "b".repeat(64), KEY.publicKey()))
        .hasMessage("it is about another bundle");
    assertThatThrownBy(() -> SbomAttestation.verify(sign(SBOM), DIGEST, other))
        .hasMessageContaining("not signed with the bundle's key");
  }

  @Test
  void refusesEveryChangedByte() {
    var good = sign(SBOM);
    for (int i = 0; i < good.length; i++) {
      var changed = good.clone();
      changed[i] ^= (byte) 0x80;
      assertThatThrownBy(() -> verify(changed)).as("byte %d", i).isInstanceOf(InvalidSbom.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "CycloneDX,SPDX,bomFormat",
    "cyclonedx.org/bom,slsa.dev/provenance/v1,CycloneDX predicate",
    "\"predicate\",\"other\",CycloneDX predicate"
  })
  void refusesAnotherStatementOfTheSameSigner(String from, String to, String message) {
    var statement = new String(DsseEnvelope.verify(sign(SBOM), KEY.publicKey()), UTF_8);
    var changed = statement.replace(from, to).getBytes(UTF_8);
    var envelope = new String(sign(SBOM), UTF_8);
    var base64 = Base64.getEncoder();
    var unsigned =
        envelope.replace(
            base64.encodeToString(statement.getBytes(UTF_8)), base64.encodeToString(changed));

    assertThatThrownBy(() -> verify(DsseEnvelope.sign(changed, KEY))).hasMessageContaining(message);
    assertThatThrownBy(() -> verify(unsigned.getBytes(UTF_8))).hasMessageContaining("altered");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <bom/>                                      | the SBOM is not an object
          {"spdxVersion": "SPDX-2.3"}                 | its bomFormat is not CycloneDX
          {"bomFormat": "CycloneDX", "version": 01}   | a value is missing
          {"bomFormat": "CycloneDX"}, "subject": []   | something follows after the SBOM
          """)
  void signsOnlyCycloneDxInJson(String sbom, String message) {
    assertThatThrownBy(() -> sign(sbom))
        .isInstanceOf(InvalidSbom.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void limitsSizeAndDepth() {
    assertThatThrownBy(() -> sign(SBOM + " ".repeat(1 << 20))).hasMessageContaining("1 MiB");
    assertThatThrownBy(() -> sign("{\"a\":" + "[".repeat(100_000)))
        .hasMessageContaining("64 levels");
  }
}
