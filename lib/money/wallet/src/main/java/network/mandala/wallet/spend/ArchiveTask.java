package network.mandala.wallet.spend;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.mandala.bucket.Bucket;
import network.mandala.bucket.BucketSettings;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.wallet.chain.WalletKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link WalletArchive}. The bridge also serves while the bucket is down, or its Secret is
 * not there yet.
 */
public final class ArchiveTask implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(ArchiveTask.class);

  private final @Nullable Path settingsFolder;
  private final Function<Bucket, WalletArchive> open;
  private volatile @Nullable WalletArchive archive;
  private volatile boolean failing;
  private @Nullable BucketSettings settings;
  private @Nullable Bucket bucket;

  /**
   * @param settingsFolder null if there is no bucket
   * @param namespaceOf names the namespace of a project that the ledger has lost
   */
  public ArchiveTask(
      @Nullable Path settingsFolder,
      WalletKeys keys,
      LedgerDatabase database,
      UnaryOperator<String> namespaceOf,
      MeterRegistry metrics) {
    this.settingsFolder = settingsFolder;
    open = opened -> new WalletArchive(opened, keys, database, namespaceOf);
    metrics.gauge("mandala.bridge.archive.failing", this, task -> task.failing ? 1 : 0);
  }

  @Override
  public void run() {
    if (settingsFolder == null) {
      return;
    }
    try {
      var current = BucketSettings.load(settingsFolder);
      if (!current.equals(settings)) {
        Optional.ofNullable(bucket).ifPresent(Bucket::close);
        bucket = new Bucket(current);
        archive = open.apply(bucket);
        settings = current;
      }
      requireNonNull(archive).synchronize();
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        log.warn(
            "Payments are not archived until this is mended; check backup.s3Secret: {}",
            e.getMessage());
      }
      failing = true;
    }
  }

  /** See {@link WalletArchive#recoverSpends}. */
  public void recoverSpends() {
    Optional.ofNullable(archive).ifPresent(WalletArchive::recoverSpends);
  }
}
