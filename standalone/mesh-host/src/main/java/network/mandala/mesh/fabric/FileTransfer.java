package network.mandala.mesh.fabric;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import network.mandala.mesh.files.FileStore;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.Messages;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.RequestFailed;
import network.mandala.terminal.Failure;

/**
 * Copies an app's files between trusted machines, over their encrypted connection. The request is
 * the digest of the files. Thread-safe.
 */
record FileTransfer(Host host, FileStore store, Set<PeerId> trusted, Log log) {
  private static final String PROTOCOL = "/mandala/mesh/files/1.0.0";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  void serve() {
    host.serve(PROTOCOL, this::answer);
  }

  private byte[] answer(PeerId peer, byte[] request) {
    var digest = new String(request, US_ASCII);
    return trusted.contains(peer) && Messages.DIGEST.matcher(digest).matches()
        ? store.findEncoded(digest).orElse(new byte[0])
        : new byte[0];
  }

  /** Asks one machine after the other, until the store has the files. */
  void fetch(String digest, Collection<PeerId> machines) {
    for (var peer : machines) {
      try {
        var answer = host.request(peer, List.of(), PROTOCOL, digest.getBytes(US_ASCII), TIMEOUT);
        if (store.saveCopy(digest, answer)) {
          return;
        }
      } catch (RequestFailed e) {
        log.warn("Cannot ask %s for an app's files: %s", peer, e.getMessage());
      } catch (IOException e) {
        throw new Failure("cannot store its files: " + Failure.words(e), e);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
