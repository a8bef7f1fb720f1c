package network.mandala.bucket;

import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Objects that are encrypted before they leave this process. Thread-safe.
 *
 * <p>The format is Tink's AES256_GCM_HKDF_1MB, with the object's name as associated data. So an
 * object that was changed, cut or renamed does not open.
 */
public final class Bucket implements AutoCloseable {
  private static final int KEY_BYTES = 32;
  private static final int SEGMENT_BYTES = 1 << 20;
  private static final int COPY_BYTES = 1 << 16;

  /** Services do not agree on the status for a protected object. */
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 405, 409);

  private final BucketSettings settings;
  private final SdkHttpClient http;
  private final S3Client s3;

  /** Writes an object's content, and leaves the stream open. */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** It uses only the given address and credentials, never those of the machine. */
  public Bucket(BucketSettings settings) {
    this(
        settings,
        UrlConnectionHttpClient.builder()
            .connectionTimeout(Duration.ofSeconds(10))
            .socketTimeout(Duration.ofMinutes(2))
            .build());
  }

  /** With another way to the server, which it closes too. */
  public Bucket(BucketSettings settings, SdkHttpClient http) {
    this.http = http;
    this.settings = settings;
    s3 =
        S3Client.builder()
            .endpointOverride(settings.endpoint())
            .region(Region.of(settings.region()))
            .defaultsMode(DefaultsMode.STANDARD)
            .credentialsProvider(
                StaticCredentialsProvider.create(
                    AwsBasicCredentials.create(settings.accessKeyId(), settings.secretAccessKey())))
            .httpClient(http)
            // Not every compatible service has host names for buckets, chunked bodies or the newer
            // checksums.
            .serviceConfiguration(
                service -> service.pathStyleAccessEnabled(true).chunkedEncodingEnabled(false))
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .build();
  }

  /** The object appears whole or not at all. */
  public void put(String name, Content content) throws IOException {
    putAsIs(
        name,
        Upload.PART_BYTES,
        upload -> {
          try {
            var out = cipher().newEncryptingStream(upload, name.getBytes(StandardCharsets.UTF_8));
            content.writeTo(out);
            out.close();
          } catch (GeneralSecurityException e) {
            throw failure("write", name, e);
          }
        });
  }

  /** The same for content that is encrypted already. One part at a time is in memory. */
  void putAsIs(String name, int partBytes, Content content) throws IOException {
    var upload = new Upload(s3, settings.bucket(), settings.prefix() + name, partBytes);
    try {
      content.writeTo(upload);
      upload.complete();
    } catch (SdkException e) {
      throw failure("write", name, e);
    } finally {
      upload.abortIfUnfinished();
    }
  }

  /** Copies an object as it is stored, and fails if it has another size. */
  void copyAsIs(String name, long sizeBytes, OutputStream out) throws IOException {
    try (var in =
        s3.getObject(get -> get.bucket(settings.bucket()).key(settings.prefix() + name))) {
      var buffer = new byte[COPY_BYTES];
      long left = sizeBytes;
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        left -= count;
        if (left < 0) {
          in.abort();
          break;
        }
        out.write(buffer, 0, count);
      }
      if (left != 0) {
        throw new IOException(
            "%s%s does not have its %d bytes".formatted(settings, name, sizeBytes));
      }
    } catch (SdkException e) {
      throw failure("read", name, e);
    }
  }

  /** Only a stream that was read to its end is known to be whole. */
  public InputStream open(String name) throws IOException {
    try {
      var stored = s3.getObject(get -> get.bucket(settings.bucket()).key(settings.prefix() + name));
      return new BufferedInputStream(
          new FilterInputStream(
              cipher().newDecryptingStream(stored, name.getBytes(StandardCharsets.UTF_8))) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
              try {
                return in.read(bytes, offset, length);
              } catch (IOException e) {
                throw e.getCause() instanceof GeneralSecurityException
                    ? new IOException(
                        "%s%s cannot be decrypted: it has another ENCRYPTION_KEY, or is damaged"
                            .formatted(settings, name),
                        e)
                    : failure("read", name, e);
              }
            }
          });
    } catch (SdkException | GeneralSecurityException e) {
      throw failure("read", name, e);
    }
  }

  public byte[] read(String name) throws IOException {
    try (var in = open(name)) {
      return in.readAllBytes();
    }
  }

  /** Reads an object back, which fails unless it is as it was written. */
  public void verify(String name) throws IOException {
    try (var in = open(name)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
  }

  /** The sizes in bytes of the objects in a folder, by their names within it. */
  public NavigableMap<String, Long> list(String folder) throws IOException {
    var prefix = settings.prefix() + folder + "/";
    var sizes = new TreeMap<String, Long>();
    try {
      s3.listObjectsV2Paginator(list -> list.bucket(settings.bucket()).prefix(prefix))
          .contents()
          .forEach(object -> sizes.put(object.key().substring(prefix.length()), object.size()));
      return sizes;
    } catch (SdkException e) {
      throw failure("list", folder, e);
    }
  }

  /**
   * A bucket with versions, as under Object Lock, only hides the object.
   *
   * @return false if the bucket's retention or policy keeps it
   */
  public boolean delete(String name) throws IOException {
    try {
      s3.deleteObject(delete -> delete.bucket(settings.bucket()).key(settings.prefix() + name));
      return true;
    } catch (S3Exception e) {
      if (REFUSALS.contains(e.statusCode())) {
        return false;
      }
      throw failure("delete", name, e);
    } catch (SdkException e) {
      throw failure("delete", name, e);
    }
  }

  @Override
  public void close() {
    s3.close();
    http.close();
  }

  private AesGcmHkdfStreaming cipher() throws GeneralSecurityException {
    return new AesGcmHkdfStreaming(
        HexFormat.of().parseHex(settings.encryptionKey()),
        "HmacSha256",
        KEY_BYTES,
        SEGMENT_BYTES,
        0);
  }

  private IOException failure(String action, String name, Exception cause) {
    return new IOException(
        "cannot %s %s%s: %s".formatted(action, settings, name, cause.getMessage()), cause);
  }
}
