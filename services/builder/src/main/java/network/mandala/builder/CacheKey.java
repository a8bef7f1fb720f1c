package network.mandala.builder;

import java.nio.charset.StandardCharsets;
import network.mandala.registry.Digest;

/**
 * Stands for everything that a layer depends on.
 *
 * @param hex 32 digits: tags of that form are deleted by the operator when a week has passed
 */
record CacheKey(String hex) {
  private static final int DIGITS = 32;

  CacheKey {
    if (!hex.matches("[0-9a-f]{" + DIGITS + "}")) {
      throw new IllegalArgumentException("no key of dependencies: " + hex);
    }
  }

  /**
   * @param base digest of the base
   */
  static CacheKey of(String installer, String architecture, Digest base, Digest files) {
    return hash(String.join(" ", "2", installer, architecture, base.value(), files.value()));
  }

  /** Of the image, which has a tag beside its record. */
  CacheKey ofImage() {
    return hash(hex + " image");
  }

  static CacheKey hash(String text) {
    var digest = Digest.of(text.getBytes(StandardCharsets.UTF_8)).value();
    return new CacheKey(digest.substring("sha256:".length(), "sha256:".length() + DIGITS));
  }
}
