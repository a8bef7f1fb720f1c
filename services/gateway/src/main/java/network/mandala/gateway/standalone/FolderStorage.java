package network.mandala.gateway.standalone;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mandala.gateway.Storage;
import network.mandala.gateway.charging.PaidCalls;
import network.mandala.gateway.http.Reply;
import network.mandala.gateway.http.Request;
import network.mandala.gateway.infer.Access;
import network.mandala.gateway.metering.Metering;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.request.Nonces;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.inference.Rates;

/** State in a folder that one process uses at a time. It has no API keys and no admin API. */
final class FolderStorage implements Storage {
  private static final Reply NOT_FOUND = Reply.json(404, "{\"error\":\"not-found\"}");

  private final FileChannel lock;
  private final FileNonces nonces;
  private final FileMetering metering;
  private final Access access;
  private final Rates rates;

  /**
   * @throws IOException if the folder cannot be written, or another process uses it
   */
  FolderStorage(Path folder, Access access, Rates rates) throws IOException {
    this.access = access;
    this.rates = rates;
    Files.createDirectories(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    lock =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      throw new IOException("another fedai-node uses it; give each node a folder of its own");
    }
    nonces = new FileNonces(Folders.child(folder, "nonces"), FileNonces.MAX_PER_PERIOD);
    metering = new FileMetering(Folders.child(folder, "payments"), Folders.child(folder, "usage"));
  }

  @Override
  public Nonces nonces() {
    return nonces;
  }

  @Override
  public Metering metering() {
    return metering;
  }

  @Override
  public Rates prices(String model) {
    return rates;
  }

  @Override
  public Access access() {
    return access;
  }

  @Override
  public Function<Request, Reply> openAi(Pools pools, PaidCalls calls, GatewayMetrics metrics) {
    return _ -> NOT_FOUND;
  }

  @Override
  public Function<Request, Reply> admin(Supplier<String> status) {
    return _ -> NOT_FOUND;
  }

  @Override
  public void expireHolds(Instant now) {
    // Only projects have holds.
  }

  @Override
  public void close() {
    nonces.close();
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
