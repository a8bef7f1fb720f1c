package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import network.mandala.crds.agent.Runtime;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.registry.Access;

/**
 * The registry credential of one build. It can pull the source, base images and the shared cache,
 * and push the results and the project's dependency cache. It is reissued if it expires before the
 * build starts.
 */
public final class BuildGrantSecret {

  private static final String HOST = "host";
  private static final String USERNAME = "username";
  private static final String PASSWORD = "password";

  /** The keys that our own steps read. */
  static final List<String> FOR_BUILDER = List.of(HOST, USERNAME, PASSWORD);

  /** The provider's own repositories: base images. */
  private static final String BASE_IMAGES = "mandala/*";

  /** The remaining lifetime that a grant needs for a build to start. */
  private static final Duration SPARE = Duration.ofMinutes(20);

  private BuildGrantSecret() {}

  static List<Access> access(BuildInput input, BuildLimits limits) {
    var rights = new ArrayList<Access>();
    rights.add(Access.pull(repository(input.source())));
    rights.add(Access.pullAndPush(repository(input.repository())));
    if (input.runtime() != Runtime.DOCKER || input.hasSite()) {
      rights.add(Access.pull(BASE_IMAGES));
    }
    if (input.runtime() != Runtime.DOCKER) {
      rights.add(Access.pullAndPush(repository(input.cacheRepository())));
      limits.sharedCache().map(Access::pull).ifPresent(rights::add);
    }
    if (input.runtime() == Runtime.BUILDPACKS) {
      // The builder, and the image that it builds on.
      rights.add(Access.pull(input.project() + "/*"));
    }
    if (input.hasSite()) {
      rights.add(Access.pullAndPush(repository(input.siteRepository())));
    }
    return List.copyOf(rights);
  }

  /** A repository without host, tag and digest. */
  static String repository(String reference) {
    var path = reference.substring(reference.indexOf('/') + 1);
    return path.replaceFirst("[@:].*", "");
  }

  /** A Dockerfile's steps run tenant code, so they may only pull base images. */
  static List<Access> accessOfDockerfile() {
    return List.of(Access.pull(BASE_IMAGES));
  }

  /**
   * Also holds buildah's configuration files.
   *
   * @param pullGrant with the rights of {@link #accessOfDockerfile}
   */
  public static Secret desired(
      BuildInput input,
      String host,
      String grant,
      String pullGrant,
      BuildLimits limits,
      Instant expires) {
    var secret = new SecretBuilder(desired(input, host, grant, expires));
    BuildahSettings.files(input.project(), host, pullGrant, limits)
        .forEach((file, text) -> secret.addToData(file, base64(text)));
    return secret.build();
  }

  public static Secret desired(BuildInput input, String host, String grant, Instant expires) {
    return desired(input.metadata(), input.project(), host, grant, expires);
  }

  /**
   * @param metadata of the Job that uses it
   */
  static Secret desired(
      ObjectMeta metadata, String project, String host, String grant, Instant expires) {
    return new SecretBuilder()
        .withNewMetadataLike(metadata)
        .addToAnnotations(ObjectAnnotations.EXPIRES, expires.toString())
        .endMetadata()
        .withImmutable(true)
        .addToData(HOST, base64(host))
        .addToData(USERNAME, base64(project))
        .addToData(PASSWORD, base64(grant))
        .build();
  }

  /** Whether a build can still begin with it. */
  public static boolean isFresh(Secret secret, Instant now) {
    var annotations = secret.getMetadata().getAnnotations();
    var expires = annotations == null ? null : annotations.get(ObjectAnnotations.EXPIRES);
    return expires != null && now.plus(SPARE).isBefore(Instant.parse(expires));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
