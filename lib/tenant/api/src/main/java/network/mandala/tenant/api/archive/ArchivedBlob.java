package network.mandala.tenant.api.archive;

import network.mandala.tenant.api.error.TenantError;

/** A source or a layer of an image. */
public record ArchivedBlob(String sha256, long sizeBytes) {
  public ArchivedBlob {
    TenantError.require(
        sha256 != null && sha256.matches("[0-9a-f]{64}") && sizeBytes > 0,
        "a blob needs a sha256 in lowercase hexadecimal, and its sizeBytes");
  }
}
