package network.mandala.terminal;

import java.util.List;

/**
 * A module inserts commands into a group that another module declares.
 *
 * @param group the group's whole name, such as {@code mandala ledger}
 * @param before the name of the command that they precede in the help; empty puts them last
 * @param commands their picocli classes
 */
public record Insertion(String group, String before, List<Class<?>> commands) {
  public static Insertion before(String group, String command, Class<?>... commands) {
    return new Insertion(group, command, List.of(commands));
  }

  public static Insertion last(String group, Class<?>... commands) {
    return new Insertion(group, "", List.of(commands));
  }
}
