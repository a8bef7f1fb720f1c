package network.mandala.cli.network;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import network.mandala.identity.fedai.Ed25519PublicKey;
import network.mandala.p2p.KeyFile;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFolder;

/** The key that signs a person's offers. It is also their peer ID while they buy. */
record PayerKey(Path file, Ed25519PublicKey publicKey) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  static PayerKey loadOrCreate(Path folder, Console console) {
    var file = folder.resolve("payer-key.json");
    try {
      ConfigFolder.make(folder);
      boolean isNew = !Files.exists(file);
      var key = new PayerKey(file, KeyFile.loadOrCreate(file).publicKey());
      if (isNew) {
        console.progress(
            "made a new key in %s: keep it secret; it spends your prepaid balances"
                .formatted(file));
      }
      return key;
    } catch (IOException e) {
      throw new Failure("cannot use the key " + file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Waits until no other process is on the network with this key: peers would send each claim to
   * only one of them. Closing the channel lets the next one go on.
   */
  FileChannel lock(Duration timeout, InstantSource clock, Console console)
      throws IOException, InterruptedException {
    var deadline = clock.instant().plus(timeout);
    var channel = FileChannel.open(file.resolveSibling("payer-key.lock"), CREATE, WRITE);
    try {
      for (boolean isFirst = true; channel.tryLock() == null; isFirst = false) {
        if (isFirst) {
          console.progress("waiting for another 'mandala offer' with the same key");
        }
        if (clock.instant().isAfter(deadline)) {
          throw new Failure(
              "another 'mandala offer' still uses the key after %d s, so nothing was offered: --timeout waits longer"
                  .formatted(timeout.toSeconds()));
        }
        Thread.sleep(POLL_INTERVAL);
      }
      return channel;
    } catch (IOException | InterruptedException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }
}
