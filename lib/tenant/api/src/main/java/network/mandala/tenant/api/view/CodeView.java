package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * An invitation or a voucher, as the provider sees it.
 *
 * @param satoshis null for an invitation
 * @param state active, used, expired or revoked
 * @param expiresAt null: never
 * @param usedBy the identity key of an invitation, or the project ID of a voucher
 * @param code only in the answer to its creation
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CodeView(
    long id,
    Long satoshis,
    String note,
    String state,
    String createdBy,
    String createdAt,
    String expiresAt,
    String usedBy,
    String usedAt,
    String code) {}
