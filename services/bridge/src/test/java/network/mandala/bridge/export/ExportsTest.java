package network.mandala.bridge.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import network.mandala.fixtures.Clocks;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.tenant.api.ProjectApi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No export here gets past the archive's header, so none needs a cluster. */
@Timeout(60)
class ExportsTest {
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final Exports exports = new Exports(Clocks.of(now::get));

  @AfterEach
  void close() {
    exports.close();
  }

  @Test
  void slowDownloadsLeaveRoomForScheduledExports() throws InterruptedException {
    stalled("a", () -> true);
    stalled("b", () -> true);

    assertThat(failure(download("c", () -> true), new ByteArrayOutputStream())).contains("busy");
    assertThatCode(() -> exports.requireRoom("c")).doesNotThrowAnyException();
  }

  @Test
  void aDownloadEndsAfterFourHours() throws InterruptedException {
    var download = stalled("a", () -> true);

    now.set(now.get().plus(Duration.ofHours(4).plusSeconds(1)));
    exports.stopDue();

    assertThat(awaitFailure(download)).contains("4 hours");
  }

  @Test
  void nothingIsSentIfTheAccessHasEndedBeforeTheDownloadBegins() {
    var out = new ByteArrayOutputStream();

    assertThat(failure(download("a", () -> false), out)).contains("access");
    assertThat(out.size()).isZero();
  }

  @Test
  void anAccessThatCannotBeCheckedDoesNotSpareTheOthers() throws InterruptedException {
    var isLater = new AtomicBoolean();
    stalled(
        "a",
        () -> {
          if (isLater.get()) {
            throw LedgerUnavailable.overloaded(null);
          }
          return true;
        });
    var revoked = stalled("b", () -> !isLater.get());

    isLater.set(true);
    exports.stopDue();

    assertThat(awaitFailure(revoked)).contains("access");
  }

  @Test
  void anErrorEndsTheStatusToo() {
    var download = download("a", () -> true);
    var broken =
        new OutputStream() {
          @Override
          public void write(int value) {
            throw new StackOverflowError();
          }
        };

    assertThatThrownBy(() -> download.take().orElseThrow().writeTo(broken))
        .isInstanceOf(StackOverflowError.class);
    assertThat(download.status().state()).isEqualTo(ExportStatus.FAILED);
  }

  private ExportDownload download(String project, BooleanSupplier isAllowed) {
    var request = new ExportRequest(new ProjectApi(null, project), "shop", "passphrase", isAllowed);
    return new ExportDownload(exports, request, Instant.MAX);
  }

  /** Returns once it writes to a client that does not read. */
  private ExportDownload stalled(String project, BooleanSupplier isAllowed)
      throws InterruptedException {
    var download = download(project, isAllowed);
    var writes = new CountDownLatch(1);
    var client =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            writes.countDown();
            try {
              new CountDownLatch(1).await();
            } catch (InterruptedException _) {
              throw new InterruptedIOException();
            }
          }
        };
    Thread.startVirtualThread(() -> failure(download, client));
    writes.await();
    return download;
  }

  private static String failure(ExportDownload download, OutputStream client) {
    assertThatThrownBy(() -> download.take().orElseThrow().writeTo(client))
        .isInstanceOf(IOException.class);
    return download.status().message();
  }

  private static String awaitFailure(ExportDownload download) {
    return await().until(download::status, it -> it.state().equals(ExportStatus.FAILED)).message();
  }
}
