package network.mandala.identity.spore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.function.Consumer;

/**
 * A CycloneDX SBOM that a bundle's signer has signed for that bundle: an in-toto statement in a
 * DSSE envelope. It is a file of its own, because a bundle has exactly two entries and its manifest
 * no room for more keys.
 */
public final class SbomAttestation {
  /** Follows the bundle's digest in the name of the file. */
  public static final String FILE_ENDING = ".sbom.dsse.json";

  public static final String MEDIA_TYPE = "application/vnd.dsse.envelope.v1+json";
  public static final int MAX_SBOM_BYTES = 1 << 20;

  /** Of an attestation, which has the SBOM in base64. */
  public static final int MAX_BYTES = 2 * MAX_SBOM_BYTES;

  private static final String STATEMENT = "https://in-toto.io/Statement/v1";
  private static final String CYCLONE_DX = "https://cyclonedx.org/bom";

  private SbomAttestation() {}

  /**
   * The same inputs give the same bytes.
   *
   * @param digest SHA-256 of the bundle's file, in lowercase hexadecimal digits
   * @throws InvalidSbom if it is not CycloneDX in JSON, or too large
   */
  public static byte[] sign(byte[] sbom, String digest, SporeSigner key) {
    if (!digest.matches("[0-9a-f]{64}")) {
      throw new IllegalArgumentException("a digest is 64 lowercase hexadecimal digits");
    }
    require(sbom.length <= MAX_SBOM_BYTES, "it is larger than 1 MiB");
    var text = new String(sbom, UTF_8).replaceFirst("^\uFEFF", "");
    var statement =
        """
        {"_type":"%s","subject":[{"name":"%s.spore","digest":{"sha256":"%2$s"}}],\
        "predicateType":"%s","predicate":%s}"""
            .formatted(STATEMENT, digest, CYCLONE_DX, text);
    try {
      var in = new JsonInput(text.getBytes(UTF_8));
      readSbom(in);
      in.end("the SBOM");
    } catch (InvalidSpore notJson) {
      throw invalid(notJson);
    }
    return DsseEnvelope.sign(statement.getBytes(UTF_8), key);
  }

  /**
   * The check of a policy that requires an SBOM.
   *
   * @param digest SHA-256 of the bundle's file
   * @param signer of the bundle
   * @throws InvalidSbom unless this signer has signed an SBOM for exactly this bundle
   */
  public static void verify(byte[] attestation, String digest, SporePublicKey signer) {
    require(attestation.length <= MAX_BYTES, "it is larger than 2 MiB");
    try {
      checkStatement(new JsonInput(DsseEnvelope.verify(attestation, signer)), digest);
    } catch (InvalidSpore notJson) {
      throw invalid(notJson);
    }
  }

  private static void checkStatement(JsonInput in, String digest) {
    var found = new HashMap<String, String>();
    var subjects = new ArrayList<String>();
    in.object(
        "the statement",
        name -> {
          switch (name) {
            case "_type", "predicateType" -> found.put(name, in.text(name));
            case "subject" -> in.array(name, () -> readSubject(in, subjects::add));
            case "predicate" -> found.put(name, readSbom(in));
            default -> in.skip("the statement");
          }
        });
    in.end("the statement");
    require(
        STATEMENT.equals(found.get("_type"))
            && CYCLONE_DX.equals(found.get("predicateType"))
            && found.containsKey("predicate"),
        "it is not an in-toto v1 statement with a CycloneDX predicate");
    require(subjects.contains(digest), "it is about another bundle");
  }

  private static void readSubject(JsonInput in, Consumer<String> digest) {
    member(
        in,
        "a subject",
        "digest",
        () -> member(in, "a digest", "sha256", () -> digest.accept(in.text("sha256"))));
  }

  private static String readSbom(JsonInput in) {
    var format = new StringBuilder();
    member(in, "the SBOM", "bomFormat", () -> format.append(in.text("bomFormat")));
    require(format.toString().equals("CycloneDX"), "its bomFormat is not CycloneDX");
    return format.toString();
  }

  /** Reads an object, of which one member matters. */
  private static void member(JsonInput in, String what, String wanted, Runnable read) {
    in.object(
        what,
        name -> {
          if (name.equals(wanted)) {
            read.run();
          } else {
            in.skip(what);
          }
        });
  }

  private static InvalidSbom invalid(InvalidSpore notJson) {
    return new InvalidSbom(notJson.getMessage().substring(notJson.part().word().length() + 2));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new InvalidSbom(otherwise);
    }
  }
}
