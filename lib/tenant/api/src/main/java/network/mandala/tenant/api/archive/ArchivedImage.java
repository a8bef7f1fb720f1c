package network.mandala.tenant.api.archive;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import network.mandala.tenant.api.error.TenantError;

/** An image that only the provider's registry had. */
public record ArchivedImage(
    @JsonPropertyDescription("Of the first manifest.") String mediaType,
    @JsonPropertyDescription(
            "Exactly as stored: its manifest, or its index and the manifests of that.")
        List<String> manifests,
    @JsonPropertyDescription("Its layers and configurations.") List<ArchivedBlob> blobs) {

  /** The fields of a spec that name images, as JSON pointers. */
  public static final List<String> FIELDS =
      List.of("/source/image", "/frontend/image", "/build/builder");

  public ArchivedImage {
    TenantError.require(
        mediaType != null
            && mediaType.matches("[a-z0-9./+-]{1,100}")
            && manifests != null
            && !manifests.isEmpty()
            && blobs != null,
        "an image needs a mediaType, manifests and blobs");
    manifests = List.copyOf(manifests);
    blobs = List.copyOf(blobs);
  }
}
