package network.mandala.tenant.service;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.code.Code;
import network.mandala.ledger.code.CodeKind;
import network.mandala.ledger.code.CodeRefused;
import network.mandala.ledger.code.IssuedCode;
import network.mandala.ledger.code.JdbiCodes;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.CodeView;

/** The provider's side of invitations and vouchers, for commands and routes alike. */
public final class ProviderCodes {
  public static final int LONGEST_NOTE = 200;

  /** 100 coins: more is a typing error. */
  public static final long MOST_SATOSHIS = 10_000_000_000L;

  /** Ten years, as a number that an annotation can name. */
  public static final long LONGEST_LIFE_SECONDS = 3650L * 24 * 60 * 60;

  private static final Duration LONGEST_LIFE = Duration.ofSeconds(LONGEST_LIFE_SECONDS);

  private final JdbiCodes codes;
  private final SecretSource secrets;

  public ProviderCodes(Ledger ledger, Clock clock) {
    this(new JdbiCodes(ledger.database(), clock), SecretSource.RANDOM);
  }

  private ProviderCodes(JdbiCodes codes, SecretSource secrets) {
    this.codes = codes;
    this.secrets = secrets;
  }

  /** For one request. */
  public ProviderCodes with(SecretSource source) {
    return new ProviderCodes(codes, source);
  }

  /**
   * @param identityKey admits this key at once, and then there is no code; may be null
   * @param note may be null
   * @param lifetime null: it never expires
   */
  public CodeView createInvitation(
      String identityKey, String note, Duration lifetime, String actor) {
    TenantError.require(
        identityKey == null || lifetime == null,
        "an invitation for a key is used at once and cannot expire: revoke it when it should end");
    return create(
        new JdbiCodes.Terms(
            CodeKind.INVITATION, 0, checked(note), checked(lifetime), key(identityKey)),
        actor);
  }

  /**
   * @param note may be null
   * @param lifetime null: it never expires
   */
  public CodeView createVoucher(long satoshis, String note, Duration lifetime, String actor) {
    TenantError.require(
        satoshis >= 1 && satoshis <= MOST_SATOSHIS,
        "a voucher is worth 1 to " + MOST_SATOSHIS + " satoshis");
    return create(
        new JdbiCodes.Terms(CodeKind.VOUCHER, satoshis, checked(note), checked(lifetime), null),
        actor);
  }

  /** Newest first. */
  public List<CodeView> list(CodeKind kind, long beforeId, int limit) {
    return codes.list(kind, beforeId, limit).stream().map(code -> view(code, null)).toList();
  }

  public CodeView revoke(CodeKind kind, long id) {
    return view(explained(() -> codes.revoke(kind, id)), null);
  }

  static <T> T explained(Supplier<T> work) {
    try {
      return work.get();
    } catch (CodeRefused e) {
      var code =
          switch (e.reason()) {
            case MALFORMED -> ErrorCode.INVALID;
            case UNKNOWN -> ErrorCode.NOT_FOUND;
            case UNUSABLE -> ErrorCode.CONFLICT;
          };
      throw new TenantError(code, e.getMessage(), e);
    }
  }

  private CodeView create(JdbiCodes.Terms terms, String actor) {
    var code = Code.random(secrets.generator());
    var issued =
        secrets.findOrCreate(() -> codes.find(code), () -> codes.issue(code, terms, actor));
    return view(issued, terms.usedBy() == null ? code.text() : null);
  }

  private static String key(String identityKey) {
    try {
      return identityKey == null
          ? null
          : PublicKey.parse(identityKey.strip().toLowerCase(Locale.ROOT)).hex();
    } catch (InvalidKey e) {
      throw new TenantError(
          ErrorCode.INVALID, "the identity key must be a public key of 66 hexadecimal digits", e);
    }
  }

  private static String checked(String note) {
    var text = Objects.requireNonNullElse(note, "");
    TenantError.require(
        text.length() <= LONGEST_NOTE && text.chars().noneMatch(Character::isISOControl),
        "a note is one line of at most " + LONGEST_NOTE + " characters");
    return text;
  }

  private static Duration checked(Duration lifetime) {
    TenantError.require(
        lifetime == null || (lifetime.isPositive() && lifetime.compareTo(LONGEST_LIFE) <= 0),
        "a code expires after 1 second to " + LONGEST_LIFE.toDays() + " days, or never");
    return lifetime;
  }

  private CodeView view(IssuedCode code, String text) {
    return new CodeView(
        code.id(),
        code.kind() == CodeKind.VOUCHER ? code.satoshis() : null,
        code.note(),
        code.stateAt(codes.clock().instant()).name().toLowerCase(Locale.ROOT),
        code.createdBy(),
        code.createdAt().toString(),
        Objects.toString(code.expiresAt(), null),
        code.usedBy(),
        Objects.toString(code.usedAt(), null),
        text);
  }
}
