package network.mandala.operator.sigstore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import network.mandala.crds.project.SigstoreIdentity;

/** Files that Sigstore's tools have signed. SOURCES.txt beside them says how. */
public final class SigstoreSamples {
  public static final SigstoreIdentity PUBLISHER =
      new SigstoreIdentity(
          "https://ci.example", "https://git.example/acme/keyless/release.yml@refs/tags/v1.0.0");

  private static final String ARCHITECTURE =
      System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";

  private SigstoreSamples() {}

  /** A bundle for this machine. */
  public static byte[] spore() {
    return read(ARCHITECTURE + ".spore");
  }

  /** Of {@link #spore}, by {@link #PUBLISHER}, under {@link #privateRoot}. */
  public static byte[] signature() {
    return read(ARCHITECTURE + ".sigstore.json");
  }

  public static String privateRoot() {
    return new String(read("private-root.json"), StandardCharsets.UTF_8);
  }

  static byte[] read(String name) {
    try (var in = SigstoreSamples.class.getResourceAsStream("/sigstore/" + name)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
