package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/** An invitation or a voucher, as the provider sees it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CodeView(
    @JsonPropertyDescription("ID used in paths.") long id,
    @Omittable("A voucher's value.") Long satoshis,
    @JsonPropertyDescription("May be empty.") String note,
    @JsonPropertyDescription("Only an active code can be used.")
        @OneOf({"active", "used", "expired", "revoked"})
        String state,
    String createdBy,
    @DateTime String createdAt,
    @Omittable("Absent: never.") @DateTime String expiresAt,
    @Omittable("An invitation's identity key, or a voucher's project ID.") String usedBy,
    @Omittable @DateTime String usedAt,
    @Omittable("Only in the answer to its creation.") String code) {}
