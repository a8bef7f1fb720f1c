package network.mandala.bridge.v2;

import java.time.Duration;
import java.util.Optional;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.ledger.code.CodeKind;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.service.ProviderCodes;

/** The provider's invitations, or its vouchers. */
public record CodeResource(CodeKind kind, ProviderCodes codes, SignedTokens signedTokens) {
  private static final int KEY_LENGTH = 66;

  /** 201, with the code, which only a repeat of this request shows again. */
  public Reply create(Call call) {
    var fields = new Fields(call.body());
    var note = fields.text("note", ProviderCodes.LONGEST_NOTE).orElse(null);
    var lifetime = whole(fields, "expiresInSeconds").map(Duration::ofSeconds).orElse(null);
    var once = codes.with(IdempotencyKey.secrets(call, signedTokens, kind.word()));
    return Reply.json(
        201,
        switch (kind) {
          case INVITATION -> {
            var key = fields.text("identityKey", KEY_LENGTH).orElse(null);
            fields.failIfAnythingIsWrong();
            yield once.createInvitation(key, note, lifetime, call.actor());
          }
          case VOUCHER -> {
            fields.require("satoshis");
            var satoshis = whole(fields, "satoshis");
            fields.failIfAnythingIsWrong();
            yield once.createVoucher(satoshis.orElseThrow(), note, lifetime, call.actor());
          }
        });
  }

  /** Newest first. */
  public Reply list(Call call) {
    var in = new Parameters(call.search());
    var wanted = Page.Wanted.read(in, signedTokens, kind.word());
    in.failIfAnythingIsWrong();
    long before = wanted.after().map(Long::parseLong).orElse(Long.MAX_VALUE);
    return Reply.ok(
        wanted.of(
            codes.list(kind, before, wanted.limit() + 1),
            code -> Long.toString(code.id()),
            code -> code));
  }

  public Reply revoke(Call call) {
    var id = call.variable("id");
    if (!id.matches("[0-9]{1,18}")) {
      throw Problem.of(
          ProblemType.NOT_FOUND,
          "Name the %s by its ID, a number from the list".formatted(kind.word()));
    }
    return Reply.ok(codes.revoke(kind, Long.parseLong(id)));
  }

  private static Optional<Long> whole(Fields fields, String name) {
    var value = fields.value(name);
    if (value.isIntegralNumber() && value.canConvertToLong()) {
      return Optional.of(value.longValue());
    }
    if (!value.isMissingNode()) {
      fields.wrong(name, "must be a whole number");
    }
    return Optional.empty();
  }
}
