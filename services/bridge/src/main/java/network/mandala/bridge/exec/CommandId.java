package network.mandala.bridge.exec;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import network.mandala.bridge.session.SignedTokens;

/**
 * The signed ID of a running command. It names the replica that runs it, and grants access to its
 * output.
 *
 * @param replica its address and port
 * @param identity whose command it is, in hexadecimal digits
 */
public record CommandId(String text, String replica, String identity) {
  private static final int RANDOM_BYTES = 16;

  public static CommandId make(
      SignedTokens signedTokens, SecureRandom random, String replica, ExecOwner owner) {
    var bytes = new byte[RANDOM_BYTES];
    random.nextBytes(bytes);
    var content = String.join(" ", HexFormat.of().formatHex(bytes), replica, owner.identity());
    return new CommandId(
        signedTokens.seal(purpose(owner.project(), owner.agent()), content),
        replica,
        owner.identity());
  }

  /** Empty if it is invalid or belongs to another agent. */
  public static Optional<CommandId> parse(
      SignedTokens signedTokens, String project, String agent, String text) {
    return signedTokens
        .open(purpose(project, agent), text)
        .map(content -> content.split(" "))
        .map(parts -> new CommandId(text, parts[1], parts[2]));
  }

  private static String purpose(String project, String agent) {
    return "exec " + project + " " + agent;
  }
}
