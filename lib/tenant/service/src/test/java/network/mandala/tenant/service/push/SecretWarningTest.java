package network.mandala.tenant.service.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mandala.source.detect.variable.SecretNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretWarningTest {
  @Test
  void aManifestsOwnPasswordIsNamedUnlessAnOptionReplacesIt() {
    var variables =
        Map.of(
            "ADMIN_PASSWORD",
            "changeme",
            "JWT_SECRET",
            "abcdef",
            "OPENAI_API_KEY",
            "abcdef",
            "APP_KEY",
            "");

    assertThat(SecretWarning.ofManifest(variables, "JWT_SECRET"::equals).orElseThrow())
        .contains("knows ADMIN_PASSWORD;")
        .doesNotContain("changeme");
    assertThat(SecretWarning.ofManifest(variables, _ -> true)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OPENAI_API_KEY",
        "ANTHROPIC_API_KEY",
        "DISCORD_TOKEN",
        "TELEGRAM_BOT_TOKEN",
        "HF_TOKEN",
        "GITHUB_PAT",
        "AWS_SECRET_ACCESS_KEY",
        "STRIPE_SECRET_KEY",
        "SECRET_KEY_BASE",
        "JWT_SECRET",
        "NEXTAUTH_SECRET",
        "CLIENT_SECRET",
        "PGPASSWORD",
        "DB_PASS",
        "MYSQL_PWD",
        "SMTP_PASSWORD",
        "SSH_PRIVATE_KEY",
        "SERVER_PRIVATE_KEY",
        "WALLET_MNEMONIC",
        "apiKey",
        "api_key",
        "BOT_TOKEN_2",
        "APIKEY",
        "KEY",
        "N8N_ENCRYPTION_KEY"
      })
  void findsTokensPasswordsAndKeysByTheirNames(String name) {
    assertThat(SecretNames.isSecret(name, "abcdef")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUBLIC_KEY",
        "NEXT_PUBLIC_API_KEY",
        "STRIPE_PUBLISHABLE_KEY",
        "KEYCLOAK_URL",
        "MONKEY",
        "HOTKEY",
        "MAX_TOKENS",
        "TOKENIZERS_PARALLELISM",
        "TOKEN_LIMIT",
        "PASSWORD_MIN_LENGTH",
        "SECRETS_DIR",
        "TOKEN_FILE",
        "KEY_PREFIX",
        "AWS_ACCESS_KEY_ID",
        "PWD",
        "COMPASS",
        "BYPASS",
        "LOG_LEVEL",
        "NODE_ENV",
        "PORT",
        "RANDOM_SEED",
        "AUTHOR",
        "PATH"
      })
  void leavesOtherNamesAlone(String name) {
    assertThat(SecretNames.isSecret(name, "abcdef")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "DATABASE_URL, postgres://app:hunter2@db.example.org/app, true",
    "REDIS_URL, redis://:hunter2@redis.example.org:6379, true",
    "DATABASE_URL, postgres://db.example.org:5432/app, false",
    "DATABASE_URL, postgres://app@db.example.org/app, false",
    "WEBSITE, https://example.org/a:b@c, false",
    "CERTIFICATE, -----BEGIN CERTIFICATE-----, false",
    "SIGNER, -----BEGIN RSA PRIVATE KEY-----, true",
    "OPENAI_API_KEY, '', false",
  })
  void looksAtValuesToo(String name, String value, boolean secret) {
    assertThat(SecretNames.isSecret(name, value)).isEqualTo(secret);
  }

  @Test
  void warnsInOneLineThatNamesTheOptionAndNoValue() {
    var warning =
        SecretWarning.warning(Map.of("B_TOKEN", "hunter2", "A_KEY", "hunter3", "LOG", "x"));

    assertThat(warning)
        .hasValueSatisfying(
            line ->
                assertThat(line)
                    .contains("A_KEY, B_TOKEN", "--secret")
                    .doesNotContain("hunter", "LOG", "\n"));
  }

  @Test
  void saysNothingOfOrdinaryVariables() {
    assertThat(SecretWarning.warning(Map.of("LOG_LEVEL", "info"))).isEmpty();
  }
}
