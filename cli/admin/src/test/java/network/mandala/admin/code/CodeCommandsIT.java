package network.mandala.admin.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import network.mandala.bridge.testing.SignUpRig;
import network.mandala.cli.CommandRun;
import network.mandala.cli.TestLedgerSecret;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.http.Json;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The provider's commands with a kubeconfig, and a stranger's through the bridge. */
class CodeCommandsIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private static final String NAMESPACE = "codes";

  @TempDir private Path folder;

  @BeforeAll
  static void installTheLedger() {
    var client = API.client();
    client.resource(TestResources.namespace(NAMESPACE)).serverSideApply();
    var settings = MYSQL.settings();
    client.resource(TestLedgerSecret.of(NAMESPACE, settings)).serverSideApply();
  }

  @Test
  void anInvitedStrangerCreatesAProjectAndRedeemsAVoucher() throws IOException {
    try (var rig = new SignUpRig(API, MYSQL, Map.of("SIGN_UP", "invited"))) {
      var key = Files.writeString(folder.resolve("key"), "c0de".repeat(16));
      Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
      var remote = " --remote " + rig.bridge().url() + " --key-file " + key;
      var invitation = provider("invitation create --note friend --expires 30d").out().strip();
      var voucher = provider("voucher create 250000").out().strip();

      var refused = CommandRun.of("", "project create shop --no-wait" + remote);
      var created =
          ok(
              CommandRun.of(
                  "", "project create shop --no-wait -o json --invitation " + invitation + remote));
      var id = rig.withAccount(Json.PLAIN.readTree(created.out()).at("/metadata/name").asText());
      var redeemed =
          ok(CommandRun.of("shop", "project redeem " + voucher.replace('-', ' ') + remote));

      assertThat(refused.err()).contains("Sign-up is by invitation");
      assertThat(redeemed.out()).contains("gave 250000 sat to shop");
      assertThat(provider("voucher list").out())
          .contains("used", id, "250000")
          .doesNotContain(voucher);
      assertThat(provider("invitation list").out()).contains("used", "friend");
    }
  }

  @Test
  void revokesByIdAndSaysWhatItRefuses() throws IOException {
    var id = Json.PLAIN.readTree(provider("voucher create 5 -o json").out()).path("id");

    assertThat(provider("voucher revoke " + id).out()).contains("is revoked");
    assertThat(run("invitation revoke " + id).err()).contains("there is no invitation " + id);
    assertThat(run("voucher create 10000000001").err()).contains("1 to 10000000000 satoshis");
    assertThat(run("invitation create --key 02ab").err()).contains("66 hexadecimal digits");
  }

  private static CommandRun provider(String words) {
    return ok(run(words));
  }

  private static CommandRun run(String words) {
    return CommandRun.of(
        "", words, "--namespace", NAMESPACE, "--kubeconfig", API.kubeconfig().toString());
  }

  private static CommandRun ok(CommandRun run) {
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run;
  }
}
