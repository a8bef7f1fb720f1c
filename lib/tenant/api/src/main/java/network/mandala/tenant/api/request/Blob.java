package network.mandala.tenant.api.request;

import network.mandala.tenant.api.error.TenantError;

/**
 * One file for the project's registry.
 *
 * @param name of its agent or model; any for a spore
 */
public record Blob(Kind kind, String name, String sha256, long sizeBytes) {
  /**
   * A source is a tar.gz, a model a tar with the folder models, a spore a signed bundle, and a
   * layer is a part of an imported image.
   */
  public enum Kind {
    SOURCE,
    MODEL,
    SPORE,
    LAYER
  }

  public Blob {
    TenantError.require(
        name != null && name.length() <= 128 && name.matches("[a-z0-9]+((\\.|__?|-+)[a-z0-9]+)*"),
        "a name has lowercase letters, digits and dashes, and begins and ends with a letter or digit");
    TenantError.require(
        kind != null && sha256 != null && sha256.matches("[0-9a-f]{64}") && sizeBytes > 0,
        "a blob needs a kind, a sha256 in lowercase hexadecimal, and its sizeBytes");
  }
}
