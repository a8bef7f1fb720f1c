package network.mandala.bucket;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a bucket is, and its keys.
 *
 * @param prefix empty, or a folder with its closing slash
 * @param encryptionKey 32 bytes in hexadecimal; empty for files that are encrypted already
 */
public record BucketSettings(
    URI endpoint,
    String bucket,
    String prefix,
    String region,
    String accessKeyId,
    String secretAccessKey,
    String encryptionKey) {
  private static final String URL = "S3_URL";
  private static final String REGION = "S3_REGION";
  private static final String ACCESS_KEY_ID = "S3_ACCESS_KEY_ID";
  private static final String SECRET_ACCESS_KEY = "S3_SECRET_ACCESS_KEY";
  private static final String ENCRYPTION_KEY = "ENCRYPTION_KEY";
  private static final List<String> REQUIRED =
      List.of(URL, ACCESS_KEY_ID, SECRET_ACCESS_KEY, ENCRYPTION_KEY);
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(https?://[A-Za-z0-9.-]+(?::[0-9]{1,5})?)/([\\w.-]+)(?:/([\\w./-]{0,500}?))?/?");

  /** Reads a mounted Secret. */
  public static BucketSettings load(Path folder) throws IOException {
    var variables = new HashMap<String, String>();
    for (var name : Stream.concat(REQUIRED.stream(), Stream.of(REGION)).toList()) {
      if (Files.exists(folder.resolve(name))) {
        variables.put(name, Files.readString(folder.resolve(name)));
      }
    }
    return parse(variables);
  }

  /** A message never repeats a value. */
  public static BucketSettings parse(Map<String, String> variables) throws IOException {
    return parse(variables, REQUIRED);
  }

  /** The same for a bucket of exports, which have their own encryption. */
  public static BucketSettings parseWithoutKey(Map<String, String> variables) throws IOException {
    return parse(variables, List.of(URL, ACCESS_KEY_ID, SECRET_ACCESS_KEY));
  }

  private static BucketSettings parse(Map<String, String> variables, List<String> required)
      throws IOException {
    // kubectl keeps the quotes of an env file.
    UnaryOperator<String> value =
        name -> variables.getOrDefault(name, "").strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
    var missing = required.stream().filter(name -> value.apply(name).isEmpty()).toList();
    if (!missing.isEmpty()) {
      throw new IOException("the bucket's settings lack " + String.join(", ", missing));
    }
    var address = ADDRESS.matcher(value.apply(URL));
    if (!address.matches()) {
      throw new IOException(
          URL + " must look like https://HOST/BUCKET or https://HOST/BUCKET/FOLDER");
    }
    if (required.contains(ENCRYPTION_KEY)
        && !value.apply(ENCRYPTION_KEY).matches("[0-9a-fA-F]{64}")) {
      throw new IOException(
          ENCRYPTION_KEY + " must be 64 hexadecimal digits, as 'openssl rand -hex 32' prints them");
    }
    var folder = address.group(3);
    return new BucketSettings(
        URI.create(address.group(1)),
        address.group(2),
        folder == null || folder.isEmpty() ? "" : folder + "/",
        value.apply(REGION).isEmpty() ? "us-east-1" : value.apply(REGION),
        value.apply(ACCESS_KEY_ID),
        value.apply(SECRET_ACCESS_KEY),
        value.apply(ENCRYPTION_KEY));
  }

  @Override
  public String toString() {
    return endpoint + "/" + bucket + "/" + prefix;
  }
}
