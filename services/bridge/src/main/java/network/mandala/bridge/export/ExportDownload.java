package network.mandala.bridge.export;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.error.TenantError;

/** An export that begins when a browser asks for its file. Thread-safe. */
public final class ExportDownload {
  private final Exports exports;
  private final String agent;
  private final Instant deadline;
  private final AtomicLong sentBytes = new AtomicLong();

  /** It has the passphrase, so it is dropped as early as possible. */
  private final AtomicReference<ExportRequest> waiting;

  private volatile ExportStatus status =
      ExportStatus.of(ExportStatus.WAITING, "waiting for the download to begin");

  ExportDownload(Exports exports, ExportRequest request, Instant deadline) {
    this.exports = exports;
    this.agent = request.agent();
    this.deadline = deadline;
    waiting = new AtomicReference<>(request);
  }

  public String fileName() {
    return agent + ".tar.age";
  }

  public ExportStatus status() {
    return status.with(sentBytes.get());
  }

  /** Only the first caller gets the file, because only one export was audited. */
  public Optional<Reply.Writer> take() {
    return Optional.ofNullable(waiting.getAndSet(null)).map(request -> out -> write(request, out));
  }

  void expire(Instant now) {
    if (now.isAfter(deadline) && take().isPresent()) {
      status =
          ExportStatus.of(
              ExportStatus.FAILED, "its download did not begin: allow downloads, and export again");
    }
  }

  /** A failure cuts the connection, so that the client does not take the file for whole. */
  private void write(ExportRequest request, OutputStream out) throws IOException {
    status = ExportStatus.of(ExportStatus.RUNNING, "starting");
    var end = ExportStatus.of(ExportStatus.FAILED, "the provider had an internal error");
    try {
      end =
          ExportStatus.sent(
              exports.write(
                  request,
                  RunningExport.Kind.DOWNLOAD,
                  counted(out),
                  step -> status = ExportStatus.of(ExportStatus.RUNNING, step)));
    } catch (IOException | TenantError e) {
      end = ExportStatus.of(ExportStatus.FAILED, e.getMessage());
      throw new IOException("the export failed", e);
    } finally {
      status = end;
    }
  }

  private OutputStream counted(OutputStream client) {
    return new FilterOutputStream(client) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
          out.write(bytes, offset, length);
          out.flush();
        } catch (IOException | RuntimeException e) {
          throw new IOException("its download was canceled or cut off: export again", e);
        }
        sentBytes.addAndGet(length);
      }
    };
  }
}
