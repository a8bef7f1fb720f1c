package network.mandala.tenant.service;

import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.agent.CallPrice;
import network.mandala.ledger.apikey.ApiKeySecret;
import network.mandala.ledger.apikey.ApiKeys;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.apikey.NewApiKey;
import network.mandala.tenant.api.BearerToken;
import network.mandala.tenant.api.Credentials;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.view.KeyView;
import network.mandala.tenant.api.view.NewKeyView;
import network.mandala.tenant.api.view.TokenView;

/** Issues and revokes a project's API keys and tokens. */
record CredentialService(Scope scope, SecretSource secrets) implements Credentials {
  private static final int MAX_NAME = 100;
  private static final int MAX_ACTIVE = 1000;
  private static final Duration MAX_KEY_LIFETIME = Duration.ofDays(100_000);
  private static final Duration MAX_TOKEN_LIFETIME = Duration.ofDays(3650);

  @Override
  public List<KeyView> keys() {
    var now = scope.clock().instant();
    return apiKeys()
        .of(scope.account().projectId(), YearMonth.from(now.atOffset(ZoneOffset.UTC)))
        .stream()
        .map(use -> LedgerViews.key(use, now))
        .toList();
  }

  @Override
  public NewKeyView createKey(
      String name,
      long budgetSatoshis,
      int requestsPerMinute,
      Long lifetimeSeconds,
      Long maxPriceSatoshis,
      List<String> agents) {
    TenantError.require(
        budgetSatoshis >= 0 && requestsPerMinute >= 0,
        "a limit must be more than zero; omit the option for no limit");
    var limits = limits(budgetSatoshis, requestsPerMinute, maxPriceSatoshis, agents);
    var secret = ApiKeySecret.generate(secrets.generator());
    var made =
        secrets.findOrCreate(
            () -> apiKeys().find(secret).map(key -> new NewApiKey(key, secret)),
            () -> {
              requireRoom(keys().stream().map(KeyView::state), "keys");
              return apiKeys()
                  .create(
                      secret,
                      scope.account().projectId(),
                      label(name),
                      limits,
                      lifetimeSeconds == null ? null : expiry(lifetimeSeconds, MAX_KEY_LIFETIME));
            });
    requireNotRevoked(made.key().revokedAt() != null, "key", made.key().id());
    return LedgerViews.newKey(made);
  }

  private static KeyLimits limits(long budget, int perMinute, Long maxPrice, List<String> agents) {
    TenantError.require(
        maxPrice == null || (maxPrice >= 1 && maxPrice <= CallPrice.MAX_SATOSHIS),
        "the maximum price is from 1 to %d satoshis".formatted(CallPrice.MAX_SATOSHIS));
    try {
      return new KeyLimits(
          perMinute,
          Satoshis.of(budget),
          Satoshis.ZERO,
          Satoshis.of(Objects.requireNonNullElse(maxPrice, 0L)),
          Objects.requireNonNullElse(agents, List.of()));
    } catch (IllegalArgumentException e) {
      throw new TenantError(ErrorCode.INVALID, e.getMessage(), e);
    }
  }

  @Override
  public KeyView revokeKey(long id) {
    apiKeys().revoke(key(id).id());
    return key(id);
  }

  @Override
  public List<TokenView> tokens() {
    return store().list(scope.account().projectId());
  }

  @Override
  public TokenView createToken(String name, TenantRole role, long lifetimeSeconds) {
    TenantError.require(
        role != TenantRole.OWNER, "a token's role is caller, viewer, deployer or admin");
    var account = scope.account();
    var token = BearerToken.generate(BearerToken.ISSUED, account.name(), secrets.generator());
    var made =
        secrets.findOrCreate(
            () -> store().find(token, account.projectId()),
            () -> {
              requireRoom(tokens().stream().map(TokenView::state), "tokens");
              return store()
                  .create(
                      token,
                      account,
                      label(name),
                      role,
                      scope.caller(),
                      expiry(lifetimeSeconds, MAX_TOKEN_LIFETIME));
            });
    requireNotRevoked(made.state().equals("revoked"), "token", made.id());
    return new TokenView(
        made.id(),
        made.name(),
        made.role(),
        made.state(),
        made.createdBy(),
        made.createdAt(),
        made.expiresAt(),
        token.reveal());
  }

  @Override
  public TokenView revokeToken(long id) {
    store().revoke(scope.account().projectId(), id);
    return tokens().stream()
        .filter(token -> token.id() == id)
        .findFirst()
        .orElseThrow(() -> missing("token", id));
  }

  private KeyView key(long id) {
    return keys().stream()
        .filter(key -> key.id() == id)
        .findFirst()
        .orElseThrow(() -> missing("key", id));
  }

  private TenantError missing(String what, long id) {
    return new TenantError(
        ErrorCode.NOT_FOUND,
        "there is no %1$s %2$d: see 'mandala %1$s list --project %3$s'"
            .formatted(what, id, scope.project()));
  }

  private static void requireNotRevoked(boolean revoked, String what, long id) {
    if (revoked) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "this request has created %s %d before, which was revoked: use a new Idempotency-Key"
              .formatted(what, id));
    }
  }

  private static void requireRoom(Stream<String> states, String what) {
    TenantError.require(
        states.filter(Set.of("active", "usable")::contains).count() < MAX_ACTIVE,
        "a project has at most %d active %s: revoke one".formatted(MAX_ACTIVE, what));
  }

  private static String label(String given) {
    var name = Objects.requireNonNullElse(given, "");
    TenantError.require(
        name.length() <= MAX_NAME && name.chars().noneMatch(Character::isISOControl),
        "--name has at most %d characters, on one line".formatted(MAX_NAME));
    return name;
  }

  private Instant expiry(long seconds, Duration longest) {
    TenantError.require(
        seconds > 0 && seconds <= longest.toSeconds(),
        "the lifetime must be from 1 second to %d days".formatted(longest.toDays()));
    return scope.clock().instant().plusSeconds(seconds);
  }

  private ApiKeys apiKeys() {
    return scope.installation().ledger().apiKeys();
  }

  private JdbiTokens store() {
    return new JdbiTokens(scope.installation().ledger().database(), scope.clock());
  }
}
