package network.mandala.gateway.standalone;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.gateway.metering.Metering;
import network.mandala.gateway.metering.Payer;
import network.mandala.gateway.metering.UsageRecord;
import network.mandala.http.Json;
import network.mandala.ledger.apikey.ApiKey;

/**
 * Payments and usage in files. A payment is claimed by creating a file with the name of its hash,
 * before the call runs. Only a call that fails removes it, so after a crash it counts as spent.
 * There are no projects.
 */
final class FileMetering implements Metering {
  private static final HexFormat HEX = HexFormat.of();

  private final Path payments;
  private final Path usage;

  /** The payments of running calls, by call ID. */
  private final Map<String, Path> claimed = new ConcurrentHashMap<>();

  FileMetering(Path payments, Path usage) {
    this.payments = payments;
    this.usage = usage;
  }

  @Override
  public Optional<Payer.Project> reserve(
      String project, byte[] callId, long maxMillisatoshis, Instant until) {
    return Optional.empty();
  }

  @Override
  public Payer.Project reserve(
      ApiKey apiKey, byte[] callId, long maxMillisatoshis, Instant now, Instant until) {
    throw new IllegalStateException("API keys exist only in the ledger");
  }

  @Override
  public boolean reserve(
      byte[] receiptId,
      byte[] paymentHash,
      byte[] callId,
      String keyId,
      long satoshis,
      Instant now,
      Duration holdDuration) {
    var hash = HEX.formatHex(paymentHash);
    try {
      var file = Files.createFile(Folders.child(payments, hash.substring(0, 2)).resolve(hash));
      Folders.sync(file.getParent());
      claimed.put(HEX.formatHex(callId), file);
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot record a payment in " + payments, e);
    }
  }

  @Override
  public void release(Payer payer, byte[] callId) {
    var file = claimed.remove(HEX.formatHex(callId));
    try {
      if (file != null) {
        Files.delete(file);
        Folders.sync(file.getParent());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot release the payment " + file, e);
    }
  }

  /** Appends a line to the day's file. */
  @Override
  public void settle(UsageRecord call) {
    var payment = claimed.remove(HEX.formatHex(call.callId()));
    var line =
        Json.object()
            .put("at", call.at().toString())
            .put("requestId", call.requestId())
            .put("modelId", call.model())
            .put("keyId", call.keyId())
            .put("inputTokens", call.usage().inputTokens())
            .put("outputTokens", call.usage().outputTokens())
            .put("wallTimeMs", call.usage().wallMillis())
            .put("costMsat", call.millisatoshis())
            .put("complete", call.usage().complete());
    if (payment != null) {
      line.put("paymentHash", payment.getFileName().toString());
    }
    append(usage.resolve(LocalDate.ofInstant(call.at(), ZoneOffset.UTC) + ".jsonl"), line + "\n");
  }

  private synchronized void append(Path file, String line) {
    try {
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot record usage in " + file, e);
    }
  }
}
