package network.mandala.bucket;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Sends one object of unknown size, in parts if it is large. Closing does not complete it. */
final class Upload extends OutputStream {
  /** The usual size of all parts but the last. S3 allows 10,000 of them: 312 GiB. */
  static final int PART_BYTES = 32 << 20;

  private static final int MAX_PARTS = 10_000;

  private final S3Client s3;
  private final String bucket;
  private final String key;
  private final int partBytes;
  private final List<CompletedPart> parts = new ArrayList<>();
  private final Buffer buffer = new Buffer();
  private String id;

  private static final class Buffer extends ByteArrayOutputStream {
    /** AWS demands a checksum under Object Lock, and this is the one that every service knows. */
    String md5() {
      try {
        var digest = MessageDigest.getInstance("MD5");
        digest.update(buf, 0, count);
        return Base64.getEncoder().encodeToString(digest.digest());
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("this JVM lacks MD5", e);
      }
    }

    RequestBody body() {
      return RequestBody.fromContentProvider(
          () -> new ByteArrayInputStream(buf, 0, count), count, "application/octet-stream");
    }
  }

  Upload(S3Client s3, String bucket, String key, int partBytes) {
    this.s3 = s3;
    this.bucket = bucket;
    this.key = key;
    this.partBytes = partBytes;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      if (buffer.size() == partBytes) {
        try {
          sendPart();
        } catch (SdkException e) {
          throw new IOException(
              "cannot write %s to bucket %s: %s".formatted(key, bucket, e.getMessage()), e);
        }
      }
      int taken = Math.min(length - done, partBytes - buffer.size());
      buffer.write(bytes, offset + done, taken);
      done += taken;
    }
  }

  void complete() throws IOException {
    if (id == null) {
      s3.putObject(put -> put.bucket(bucket).key(key).contentMD5(buffer.md5()), buffer.body());
      return;
    }
    sendPart();
    s3.completeMultipartUpload(
        end -> end.bucket(bucket).key(key).uploadId(id).multipartUpload(all -> all.parts(parts)));
    id = null;
  }

  void abortIfUnfinished() {
    try {
      if (id != null) {
        s3.abortMultipartUpload(abort -> abort.bucket(bucket).key(key).uploadId(id));
      }
    } catch (SdkException _) {
      // The caller reports the failure that led here.
    }
  }

  private void sendPart() throws IOException {
    if (parts.size() == MAX_PARTS) {
      throw new IOException(
          "%s is larger than %d GiB, the limit for one file in a bucket"
              .formatted(key, ((long) MAX_PARTS * partBytes) >> 30));
    }
    if (id == null) {
      id = s3.createMultipartUpload(begin -> begin.bucket(bucket).key(key)).uploadId();
    }
    int number = parts.size() + 1;
    var sent =
        s3.uploadPart(
            part ->
                part.bucket(bucket)
                    .key(key)
                    .uploadId(id)
                    .partNumber(number)
                    .contentMD5(buffer.md5()),
            buffer.body());
    parts.add(CompletedPart.builder().partNumber(number).eTag(sent.eTag()).build());
    buffer.reset();
  }
}
