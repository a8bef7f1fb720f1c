package network.mandala.registry.image;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The user of an image in numbers. Many images name it, and Kubernetes, which does not look into
 * them, cannot tell then that it is not root.
 */
public final class NumericUser {
  private static final int NUMBER = 2;
  private static final int GROUP_OF_USER = 3;

  /** The image names a user or group that it does not define. */
  public static final class UnknownUser extends RuntimeException {
    UnknownUser(String message) {
      super(message);
    }
  }

  private final Path root;

  /**
   * @param root of the image's file system; only etc/passwd and etc/group are read
   */
  public NumericUser(Path root) {
    this.root = root;
  }

  /**
   * @param user as a Dockerfile has it: USER[:GROUP], each a name or a number; empty: root
   */
  public String of(String user) throws IOException {
    int colon = user.indexOf(':');
    String name = colon < 0 ? user : user.substring(0, colon);
    String group = colon < 0 ? "" : user.substring(colon + 1);
    if (name.isEmpty() && !group.isEmpty()) {
      return of("0" + user);
    }
    if (isNumber(name) && isNumber(group)) {
      return user;
    }
    String number = isNumber(name) ? name : field("passwd", name, NUMBER, user);
    if (group.isEmpty()) {
      return number + ":" + field("passwd", name, GROUP_OF_USER, user);
    }
    return number + ":" + (isNumber(group) ? group : field("group", group, NUMBER, user));
  }

  /**
   * @param number as {@link #of} returns it
   */
  public static boolean isRoot(String number) {
    return number.isEmpty() || number.equals("0") || number.startsWith("0:");
  }

  /** Or nothing. */
  private static boolean isNumber(String text) {
    return text.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  private String field(String file, String name, int field, String user) throws IOException {
    Path list = root.resolve("etc").resolve(file);
    if (Files.isRegularFile(list)) {
      for (String line : Files.readString(list, StandardCharsets.ISO_8859_1).split("\n")) {
        var fields = line.strip().split(":", -1);
        if (fields.length > field && fields[0].equals(name) && fields[field].matches("[0-9]+")) {
          return fields[field];
        }
      }
    }
    throw new UnknownUser(
        "The image runs as %s (USER), and its /etc/%s has no %s: create it in the build, or write a number."
            .formatted(user, file, name));
  }
}
