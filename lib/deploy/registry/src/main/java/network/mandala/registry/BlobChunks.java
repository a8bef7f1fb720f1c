package network.mandala.registry;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.Supplier;

/**
 * A blob's content, chunk by chunk and without a buffer. The content is opened again only for a
 * chunk that is repeated. Thread-safe, because the HTTP client reads on threads of its own.
 */
final class BlobChunks implements AutoCloseable {
  private final Supplier<InputStream> content;
  private final long size;
  private InputStream stream = InputStream.nullInputStream();

  /** Where {@link #stream} stands once the chunk that was opened last is read. */
  private long nextOffset = -1;

  BlobChunks(Supplier<InputStream> content, long size) {
    this.content = content;
    this.size = size;
  }

  /** The last chunk has all the rest, so that content beyond the announced size is noticed. */
  synchronized InputStream open(long offset, long length) {
    if (offset != nextOffset) {
      close();
      stream = content.get();
      try {
        stream.skipNBytes(offset);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    nextOffset = offset + length;
    return nextOffset == size ? stream : new Chunk(stream, length);
  }

  @Override
  public synchronized void close() {
    try {
      stream.close();
    } catch (IOException e) {
      // Nothing more is read from it.
    }
  }

  /** The next bytes of a stream, which stays open. */
  private static final class Chunk extends InputStream {
    private final InputStream stream;
    private long left;

    Chunk(InputStream stream, long length) {
      this.stream = stream;
      this.left = length;
    }

    @Override
    public int read() throws IOException {
      return left-- > 0 ? stream.read() : -1;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int read = left > 0 ? stream.read(buffer, offset, (int) Math.min(length, left)) : -1;
      left -= Math.max(read, 0);
      return read;
    }
  }
}
