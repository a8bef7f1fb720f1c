package network.mandala.gateway.standalone;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mandala.gateway.request.Nonces;
import network.mandala.gateway.request.Refused;

/**
 * Nonces in a file for each period of {@link Nonces#RETENTION}. A nonce is on disk before its call
 * runs. A file is deleted whole, once the following period is over too.
 */
final class FileNonces implements Nonces {
  /** Bounds the memory, at about 60 bytes each. */
  static final int MAX_PER_PERIOD = 300_000;

  /** The first half of a call's SHA-256. */
  private static final int RECORD_BYTES = 16;

  private record Id(long high, long low) {}

  private record Period(RandomAccessFile file, Set<Id> ids) {}

  private final Path folder;
  private final int maxPerPeriod;
  private final TreeMap<Long, Period> periods = new TreeMap<>();

  FileNonces(Path folder, int maxPerPeriod) throws IOException {
    this.folder = folder;
    this.maxPerPeriod = maxPerPeriod;
    try (var files = Files.list(folder)) {
      for (var name : files.map(file -> file.getFileName().toString()).toList()) {
        if (name.matches("[0-9]{1,18}")) {
          open(Long.parseLong(name));
        }
      }
    }
  }

  /** A record that a crash cut short was never acknowledged, and is overwritten by the next. */
  private Period open(long number) throws IOException {
    var path = folder.resolve(Long.toString(number));
    var period = new Period(new RandomAccessFile(path.toFile(), "rw"), new HashSet<>());
    var records = ByteBuffer.wrap(Files.readAllBytes(path));
    while (records.remaining() >= RECORD_BYTES) {
      period.ids().add(new Id(records.getLong(), records.getLong()));
    }
    Folders.sync(folder);
    periods.put(number, period);
    return period;
  }

  @Override
  public boolean isFirst(byte[] call, Instant now) {
    try {
      var file = append(call, now);
      if (file.isPresent()) {
        // Outside the lock, so that concurrent calls share a write to the disk.
        file.get().getFD().sync();
      }
      return file.isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot record a nonce in " + folder, e);
    }
  }

  private synchronized Optional<RandomAccessFile> append(byte[] call, Instant now)
      throws IOException {
    var bytes = ByteBuffer.wrap(call);
    var id = new Id(bytes.getLong(), bytes.getLong());
    if (periods.values().stream().anyMatch(period -> period.ids().contains(id))) {
      return Optional.empty();
    }
    var period = periods.containsKey(number(now)) ? periods.get(number(now)) : open(number(now));
    if (period.ids().size() >= maxPerPeriod) {
      throw new Refused(429, "rate-limited", List.of("the node cannot remember more requests now"));
    }
    period.file().seek((long) period.ids().size() * RECORD_BYTES);
    period.file().write(call, 0, RECORD_BYTES);
    period.ids().add(id);
    return Optional.of(period.file());
  }

  private static long number(Instant now) {
    return now.toEpochMilli() / RETENTION.toMillis();
  }

  @Override
  public synchronized void forgetAll(Instant now) {
    try {
      while (!periods.isEmpty() && periods.firstKey() < number(now) - 1) {
        var expired = periods.pollFirstEntry();
        expired.getValue().file().close();
        Files.deleteIfExists(folder.resolve(expired.getKey().toString()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete expired nonces in " + folder, e);
    }
  }

  @Override
  public synchronized void close() {
    try {
      for (var period : periods.values()) {
        period.file().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
