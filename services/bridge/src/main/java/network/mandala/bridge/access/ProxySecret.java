package network.mandala.bridge.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;

/** The secret that the access proxy and the bridge share. */
public final class ProxySecret {
  private final byte[] authorization;

  private ProxySecret(String token) {
    authorization = ("Bearer " + token).getBytes(UTF_8);
  }

  /**
   * @throws IOException that names the file, if it is missing or its secret is too weak
   */
  public static ProxySecret load(Path file) throws IOException {
    String token;
    try {
      token = Files.readString(file).strip();
    } catch (NoSuchFileException e) {
      throw new IOException(file + " is missing: mount its Secret there", e);
    }
    if (!token.matches("[!-~]{32,256}")) {
      throw new IOException(
          file
              + " must hold 32 to 256 ASCII characters without spaces: make them with 'openssl rand"
              + " -hex 32'");
    }
    return new ProxySecret(token);
  }

  /** Its time depends only on the length of what was sent. */
  boolean isIn(String authorizationHeader) {
    return MessageDigest.isEqual(authorizationHeader.getBytes(UTF_8), authorization);
  }
}
