package network.mandala.bridge.v2;

import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.time.Duration;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.ledger.code.CodeKind;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.CodeView;
import network.mandala.tenant.service.ProviderCodes;

/** The provider's invitations and vouchers. */
public record CodeResource(ProviderCodes codes, SignedTokens signedTokens) {
  private static final String NOTE = "For the provider's records; one line.";
  private static final String LIFETIME = "At most ten years. Default: never.";

  record NewInvitation(
      @Omittable(NOTE) @Size(max = ProviderCodes.LONGEST_NOTE) String note,
      @Omittable(LIFETIME) @Min(1) @Max(ProviderCodes.LONGEST_LIFE_SECONDS) Long expiresInSeconds,
      @Omittable("Admits this key at once; then there is no code.") @Size(max = 66)
          String identityKey) {}

  record NewVoucher(
      @Omittable(NOTE) @Size(max = ProviderCodes.LONGEST_NOTE) String note,
      @Omittable(LIFETIME) @Min(1) @Max(ProviderCodes.LONGEST_LIFE_SECONDS) Long expiresInSeconds,
      @Min(1) @Max(ProviderCodes.MOST_SATOSHIS) Long satoshis) {}

  @Route("POST /v2/provider/invitations")
  @Route.Doc("Create an invitation.")
  @Route.Header(text = IdempotencyKey.SAME_SECRET)
  @Route.Success(status = 201, text = "Created. The code is not shown again.")
  CodeView createInvitation(Call call, Fields<NewInvitation> in) {
    var once = once(call, CodeKind.INVITATION);
    var body = in.read();
    return once.createInvitation(
        body.identityKey(), body.note(), lifetime(body.expiresInSeconds()), call.actor());
  }

  @Route("GET /v2/provider/invitations")
  @Route.Doc("List invitations, newest first.")
  Page<CodeView> listInvitations(Parameters<Parameters.None> in) {
    return list(CodeKind.INVITATION, in);
  }

  @Route("DELETE /v2/provider/invitations/:id")
  @Route.Doc("Revoke an invitation.")
  CodeView revokeInvitation(Call call) {
    return revoke(CodeKind.INVITATION, call);
  }

  @Route("POST /v2/provider/vouchers")
  @Route.Doc("Create a voucher.")
  @Route.Header(text = IdempotencyKey.SAME_SECRET)
  @Route.Success(status = 201, text = "Created. The code is not shown again.")
  CodeView createVoucher(Call call, Fields<NewVoucher> in) {
    var once = once(call, CodeKind.VOUCHER);
    var body = in.read();
    return once.createVoucher(
        body.satoshis(), body.note(), lifetime(body.expiresInSeconds()), call.actor());
  }

  @Route("GET /v2/provider/vouchers")
  @Route.Doc("List vouchers, newest first.")
  Page<CodeView> listVouchers(Parameters<Parameters.None> in) {
    return list(CodeKind.VOUCHER, in);
  }

  @Route("DELETE /v2/provider/vouchers/:id")
  @Route.Doc("Revoke a voucher.")
  @Route.Refuses(status = 409, when = "It is redeemed already.")
  CodeView revokeVoucher(Call call) {
    return revoke(CodeKind.VOUCHER, call);
  }

  private static Duration lifetime(Long seconds) {
    return seconds == null ? null : Duration.ofSeconds(seconds);
  }

  /** Only a repeat of the request shows a new code again. */
  private ProviderCodes once(Call call, CodeKind kind) {
    return codes.with(IdempotencyKey.secrets(call, signedTokens, kind.word()));
  }

  private Page<CodeView> list(CodeKind kind, Parameters<?> in) {
    var wanted = Page.Wanted.read(in, signedTokens, kind.word());
    in.failIfAnythingIsWrong();
    long before = wanted.after().map(Long::parseLong).orElse(Long.MAX_VALUE);
    return wanted.of(
        codes.list(kind, before, wanted.limit() + 1),
        code -> Long.toString(code.id()),
        code -> code);
  }

  private CodeView revoke(CodeKind kind, Call call) {
    var id = call.variable("id");
    if (!id.matches("[0-9]{1,18}")) {
      throw Problem.notFound(
          "Name the %s by its ID, a number from the list".formatted(kind.word()));
    }
    return codes.revoke(kind, Long.parseLong(id));
  }
}
