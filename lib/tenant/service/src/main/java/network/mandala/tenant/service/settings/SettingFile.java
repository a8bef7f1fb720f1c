package network.mandala.tenant.service.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.manifest.SecretVariable;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.text.Dotenv;

/**
 * The content of a Secret that a field names: a bucket's settings, an .npmrc or a pip.conf. No
 * message repeats it.
 *
 * @param entries of the Secret
 */
public record SettingFile(String agent, String path, Map<String, String> entries) {
  private static final String KEY = "content";
  private static final int MOST_CHARACTERS = 16 << 10;

  /**
   * @throws TenantError if the field takes no file, or not this one
   */
  public static SettingFile parse(String agent, String path, String content) {
    SettableFields.typeOf(path);
    TenantError.require(
        SettableFields.isFromFile(path), "%1$s takes no file: write %1$s=VALUE".formatted(path));
    TenantError.require(
        !content.isBlank() && content.length() <= MOST_CHARACTERS && content.indexOf('\0') < 0,
        "the file for %s must be a text of at most 16 KiB, and not empty".formatted(path));
    return new SettingFile(agent, path, isBucket(path) ? bucket(content) : Map.of(KEY, content));
  }

  private static boolean isBucket(String path) {
    return path.endsWith(".s3Secret");
  }

  private static Map<String, String> bucket(String content) {
    var settings = new TreeMap<String, String>();
    try {
      settings.putAll(Dotenv.parse(content, "the bucket's settings"));
    } catch (Dotenv.Unreadable e) {
      throw new TenantError(ErrorCode.INVALID, e.getMessage(), e);
    }
    settings.keySet().removeIf(name -> !name.matches("S3_.*|ENCRYPTION_KEY"));
    var missing =
        Stream.of("S3_URL", "S3_ACCESS_KEY_ID", "S3_SECRET_ACCESS_KEY", "ENCRYPTION_KEY")
            .filter(name -> settings.getOrDefault(name, "").isBlank())
            .toList();
    TenantError.require(
        missing.isEmpty(), "the bucket's settings lack " + String.join(", ", missing));
    requireBucketUrl(settings.get("S3_URL"));
    TenantError.require(
        settings.get("ENCRYPTION_KEY").matches("[0-9a-fA-F]{64}"),
        "ENCRYPTION_KEY must be 64 hexadecimal digits, as 'openssl rand -hex 32' prints them");
    return settings;
  }

  /** Takes what {@code BucketSettings} takes, whose module would bring the S3 client along. */
  public static void requireBucketUrl(String url) {
    TenantError.require(
        url.strip().matches("https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?/[\\w.-]+(/[\\w./-]{0,500})?/?"),
        "S3_URL must look like https://HOST/BUCKET or https://HOST/BUCKET/FOLDER");
  }

  /**
   * Like that of a variable, but under a name that no manifest may refer to.
   *
   * @param key as for {@link SecretVariable#reference}
   */
  public Secret secret(String project, String namespace, String key) {
    var secret = new SecretVariable(agent, KEY, Json.text(entries)).secret(project, namespace, key);
    var name = secret.getMetadata().getName();
    secret.getMetadata().setName(agent + "-file" + name.substring(name.lastIndexOf('-')));
    var data = new TreeMap<>(entries);
    data.replaceAll(
        (_, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    secret.setData(data);
    return secret;
  }

  /** The value of its field. */
  public JsonNode reference(Secret secret) {
    var name = secret.getMetadata().getName();
    return isBucket(path)
        ? TextNode.valueOf(name)
        : Json.object().put("name", name).put("key", KEY);
  }

  @Override
  public String toString() {
    return agent + "/" + path;
  }
}
