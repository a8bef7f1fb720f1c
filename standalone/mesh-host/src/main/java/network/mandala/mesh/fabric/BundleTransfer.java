package network.mandala.mesh.fabric;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import network.mandala.identity.Sha256;
import network.mandala.identity.spore.BundleLimits;
import network.mandala.mesh.agent.Repository;
import network.mandala.mesh.log.Log;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.RequestFailed;
import network.mandala.terminal.Failure;

/**
 * Copies bundles between trusted machines. The request {@code DIGEST OFFSET} is answered with up to
 * 512 KiB, and with less at the end. Thread-safe.
 */
final class BundleTransfer {
  private static final String PROTOCOL = "/mandala/mesh/bundle/1.0.0";
  private static final Pattern REQUEST = Pattern.compile("([0-9a-f]{64}) ([0-9]{1,10})");
  private static final int PART_BYTES = 512 * 1024;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Host host;
  private final Repository repository;
  private final Set<PeerId> trusted;
  private final Log log;
  private final ReentrantLock oneAtATime = new ReentrantLock();

  BundleTransfer(Host host, Repository repository, Set<PeerId> trusted, Log log) {
    this.host = host;
    this.repository = repository;
    this.trusted = trusted;
    this.log = log;
  }

  void serve() {
    host.serve(PROTOCOL, this::answer);
  }

  private byte[] answer(PeerId peer, byte[] data) {
    var request = REQUEST.matcher(new String(data, StandardCharsets.US_ASCII));
    if (!trusted.contains(peer) || !request.matches()) {
      return new byte[0];
    }
    try (var file = new RandomAccessFile(repository.path(request.group(1)).toFile(), "r")) {
      long offset = Long.parseLong(request.group(2));
      var part = new byte[Math.clamp(file.length() - offset, 0, PART_BYTES)];
      file.seek(offset);
      file.readFully(part);
      return part;
    } catch (IOException _) {
      return new byte[0];
    }
  }

  /** Asks one machine after the other, until the repository has the bundle. */
  void fetch(String digest, Collection<PeerId> machines) {
    oneAtATime.lock();
    try {
      for (var peer : machines) {
        if (!Files.exists(repository.path(digest))) {
          fetch(digest, peer);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new Failure(
          "cannot write to the repository %s: %s".formatted(repository.folder(), Failure.words(e)),
          e);
    } finally {
      oneAtATime.unlock();
    }
  }

  private void fetch(String digest, PeerId peer) throws IOException, InterruptedException {
    var work =
        Files.createTempFile(Files.createDirectories(repository.folder()), ".mandala-", null);
    try {
      if (download(digest, peer, work).equals(digest)) {
        Files.move(work, repository.path(digest), StandardCopyOption.ATOMIC_MOVE);
        log.info("Copied the bundle %s from %s", digest, peer);
      } else if (Files.size(work) > 0) {
        log.warn("The bundle %s of %s was changed, and is not taken", digest, peer);
      }
    } catch (RequestFailed e) {
      log.warn("Cannot ask %s for the bundle %s: %s", peer, digest, e.getMessage());
    } finally {
      Files.deleteIfExists(work);
    }
  }

  /** Returns the digest of what came. */
  private String download(String digest, PeerId peer, Path to)
      throws IOException, InterruptedException, RequestFailed {
    var hash = Sha256.running();
    try (var out = new DigestOutputStream(Files.newOutputStream(to), hash)) {
      for (long offset = 0; offset <= BundleLimits.DEFAULT.bundle(); offset += PART_BYTES) {
        var request = (digest + " " + offset).getBytes(StandardCharsets.US_ASCII);
        var part = host.request(peer, List.of(), PROTOCOL, request, TIMEOUT);
        out.write(part);
        if (part.length != PART_BYTES) {
          break;
        }
      }
    }
    return HexFormat.of().formatHex(hash.digest());
  }
}
