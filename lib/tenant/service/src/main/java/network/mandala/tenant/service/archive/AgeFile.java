package network.mandala.tenant.service.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;

/** Reads any part of an age file. Each byte is authenticated before it is returned. Thread-safe. */
final class AgeFile {
  private static final int SEALED_BYTES = AgePayload.CHUNK_BYTES + AgePayload.TAG_BYTES;

  private final RandomAccessFile file;
  private final AgeHeader header;
  private final long chunks;
  private final long size;

  /** Fails for a file that lacks its end. */
  AgeFile(RandomAccessFile file, String passphrase) throws IOException {
    this.file = file;
    header = AgeHeader.parse(bytesAt(0, AgeHeader.MAX_BYTES), passphrase);
    chunks = Math.max(1, Math.ceilDiv(file.length() - header.bytes().length, SEALED_BYTES));
    int last = chunk(chunks - 1).length;
    if (last == 0 && chunks > 1) {
      throw new IOException("it ends with an empty chunk");
    }
    size = (chunks - 1) * AgePayload.CHUNK_BYTES + last;
  }

  /** Of the plain text. */
  long size() {
    return size;
  }

  InputStream read(long start, long length) {
    return new InputStream() {
      private long position = start;
      private long index = -1;
      private byte[] plain = new byte[0];

      @Override
      public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] target, int offset, int wanted) throws IOException {
        long left = Math.min(start + length, size) - position;
        if (wanted == 0 || left <= 0) {
          return wanted == 0 ? 0 : -1;
        }
        if (index != position / AgePayload.CHUNK_BYTES) {
          plain = chunk(position / AgePayload.CHUNK_BYTES);
          index = position / AgePayload.CHUNK_BYTES;
        }
        int from = (int) (position % AgePayload.CHUNK_BYTES);
        int count = (int) Math.min(left, Math.min(wanted, plain.length - from));
        System.arraycopy(plain, from, target, offset, count);
        position += count;
        return count;
      }
    };
  }

  private byte[] chunk(long index) throws IOException {
    return header
        .payload()
        .open(
            index,
            index == chunks - 1,
            bytesAt(header.bytes().length + index * SEALED_BYTES, SEALED_BYTES));
  }

  private synchronized byte[] bytesAt(long position, int most) throws IOException {
    var bytes = new byte[Math.clamp(file.length() - position, 0, most)];
    file.seek(position);
    file.readFully(bytes);
    return bytes;
  }
}
