package network.mandala.gateway.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.ledger.database.DatabaseSettings;

/** The signing key and the ledger's credentials, read from mounted files. */
public record GatewaySecrets(EnvelopePrivateKey key, DatabaseSettings ledger) {

  /**
   * @throws IOException naming a missing or empty file
   */
  public static GatewaySecrets read(GatewayConfig config) throws IOException {
    var files = config.secrets();
    return new GatewaySecrets(
        EnvelopePrivateKey.parse(text(files.key()), config.hexKeyProfile()),
        new DatabaseSettings(
                text(files.ledger().resolve("url")),
                text(files.ledger().resolve("user")),
                text(files.ledger().resolve("password")),
                files.connections())
            .withCaFrom(files.ledger()));
  }

  private static String text(Path file) throws IOException {
    try {
      var text = Files.readString(file).strip();
      if (text.isEmpty()) {
        throw new IOException(file + " is empty");
      }
      return text;
    } catch (NoSuchFileException e) {
      throw new IOException(file + " is missing: mount its Secret there", e);
    }
  }
}
