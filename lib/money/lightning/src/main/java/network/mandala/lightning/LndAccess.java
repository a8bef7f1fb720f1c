package network.mandala.lightning;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import javax.net.ssl.SSLContext;
import network.mandala.http.Trust;

/** The address and credentials of an LND. Prints no credential. */
public final class LndAccess {
  private static final int MAX_MACAROON_BYTES = 16 << 10;

  /** The first byte of a macaroon in the binary format that LND writes. */
  private static final int MACAROON_VERSION = 2;

  private final URI url;
  private final String macaroon;
  private final SSLContext trust;

  private LndAccess(URI url, String macaroon, SSLContext trust) {
    this.url = url;
    this.macaroon = macaroon;
    this.trust = trust;
  }

  /**
   * @param macaroonFile as LND writes it, or in hex; it needs to read and write invoices
   * @param certificateFile the only certificates to trust, as PEM
   * @throws IllegalArgumentException naming what is wrong
   */
  public static LndAccess load(URI url, Path macaroonFile, Path certificateFile) {
    if (!"https".equals(url.getScheme()) || url.getHost() == null || url.getUserInfo() != null) {
      throw new IllegalArgumentException("LND's URL must have the form https://HOST:PORT");
    }
    var macaroon = loadMacaroon(macaroonFile);
    try {
      return new LndAccess(url, macaroon, Trust.in(certificateFile));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          certificateFile + " cannot be read: put LND's tls.cert there", e);
    }
  }

  static String loadMacaroon(Path file) {
    byte[] bytes;
    try (var in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_MACAROON_BYTES + 1);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          file + " cannot be read: put LND's invoice.macaroon there", e);
    }
    if (bytes.length > 0 && bytes.length <= MAX_MACAROON_BYTES) {
      if (bytes[0] == MACAROON_VERSION) {
        return HexFormat.of().formatHex(bytes);
      }
      var digits = new String(bytes, StandardCharsets.UTF_8).replaceAll("[\\s\\uFEFF]", "");
      if (digits.matches("02\\p{XDigit}+") && digits.length() % 2 == 0) {
        return digits;
      }
    }
    throw new IllegalArgumentException(
        file + " is not a macaroon of at most 16 KiB: use LND's invoice.macaroon, or its hex");
  }

  URI resolve(String path) {
    return URI.create(url.toString().replaceAll("/+$", "") + path);
  }

  String macaroon() {
    return macaroon;
  }

  SSLContext trust() {
    return trust;
  }

  @Override
  public String toString() {
    return "LND at " + url;
  }
}
