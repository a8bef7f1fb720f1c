package network.mandala.bridge.accessmodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mandala.bridge.accessmodel.Step.Action;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.tenant.api.request.TenantRole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A few fixed sequences, for every commit. {@link RandomAccessModelIT} draws new ones. */
class AccessModelIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
  void accessAndMoneyFollowTheModel(long seed, @TempDir Path folder) throws IOException {
    try (var bridge = new ModelBridge(api, mysql, folder)) {
      assertThat(Exploration.firstFailure(bridge, seed, Sequences.LENGTH)).isEmpty();
      assertThat(bridge.audit().findings()).isEmpty();
    }
  }

  /** Drawn sequences seldom have all these credentials below an open invitation. */
  @Test
  void whatAnInvitedKeyMadeFollowsItsInviter(@TempDir Path folder) throws IOException {
    int a = 0;
    int b = 1;
    int c = 2;
    var steps =
        List.of(
            new Step(1, Action.CREATE_BY_NAME, a, 0, 0, 0, null, 0, false),
            inFirstProject(2, Action.PUT_MEMBER, a, 0, b),
            inFirstProject(3, Action.ACCEPT, b, 0, 0),
            inFirstProject(4, Action.ISSUE_KEY, b, 0, 0),
            inFirstProject(5, Action.PUT_MEMBER, b, 0, c),
            inFirstProject(6, Action.ISSUE_TOKEN, c, 0, 0),
            inFirstProject(7, Action.ISSUE_KEY, c, 6, 0),
            inFirstProject(8, Action.INVITE, c, 0, 0),
            inFirstProject(9, Action.CONNECT_ASSISTANT, c, 0, 0),
            inFirstProject(10, Action.SIGN_IN, c, 0, 0),
            inFirstProject(11, Action.OPEN_AGENT, c, 10, 0),
            inFirstProject(12, Action.REFUSE_KEY_FOR_A_WHILE, a, 0, b),
            inFirstProject(13, Action.PREVIEW_REMOVAL, a, 0, b),
            inFirstProject(14, Action.REMOVE_WITH_KUBECTL, a, 0, b),
            inFirstProject(15, Action.PUT_MEMBER, a, 0, b),
            inFirstProject(16, Action.ACCEPT, c, 0, 0),
            inFirstProject(17, Action.PUT_MEMBER, b, 0, c),
            inFirstProject(18, Action.ACCEPT, c, 0, 0),
            inFirstProject(19, Action.PREVIEW_REMOVAL, a, 0, b),
            new Step(20, Action.PREVIEW_REMOVAL, a, 0, 1, b, null, 2, false),
            new Step(21, Action.REMOVE, a, 0, 1, b, null, 2, false));

    try (var bridge = new ModelBridge(api, mysql, folder)) {
      assertThat(Replay.run(bridge, steps, Duration.ofSeconds(30))).isEmpty();
    }
  }

  /** The first reservation is charged as one call and one, the second as two calls and one. */
  @Test
  void earningsOfOneBatchPayForTheNextCallsToOwnAgent(@TempDir Path folder) throws IOException {
    int c = 2;
    int key = 4;
    var steps =
        List.of(
            new Step(1, Action.CREATE_BY_NAME, c, 0, 0, 0, null, 1, false),
            new Step(2, Action.PAY, c, 0, 1, 0, null, 100, false),
            new Step(3, Action.PAY, c, 0, 1, 0, null, 200, true),
            inFirstProject(key, Action.ISSUE_KEY, c, 0, 0),
            new Step(5, Action.CALL_OFTEN, c, 0, 1, key, null, 10, false),
            new Step(6, Action.REFUND, c, 0, 1, 0, null, 0, false),
            new Step(7, Action.PAY, c, 0, 1, 0, null, 500, false),
            new Step(8, Action.CALL_OFTEN, c, 0, 1, key, null, 10, false),
            new Step(9, Action.REFUND, c, 0, 1, 0, null, 0, false));

    try (var bridge = new ModelBridge(api, mysql, folder)) {
      assertThat(Replay.run(bridge, steps, Duration.ofSeconds(30))).isEmpty();
    }
  }

  private static Step inFirstProject(int serial, Action action, int person, int via, int object) {
    return new Step(serial, action, person, via, 1, object, TenantRole.ADMIN, 1, false);
  }
}
