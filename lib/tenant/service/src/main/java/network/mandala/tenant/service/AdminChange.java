package network.mandala.tenant.service;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Role;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** The rules for changing a project's members. */
public final class AdminChange {
  private static final int MOST = 100;

  private AdminChange() {}

  /** With this key as admin; unchanged if it has a role already. */
  public static List<Admin> added(List<Admin> admins, String key) {
    if (admins.stream().anyMatch(admin -> admin.identityKey().equals(key))) {
      return admins;
    }
    if (admins.size() >= MOST) {
      throw new TenantError(ErrorCode.INVALID, "A project can have at most " + MOST + " admins");
    }
    var more = new ArrayList<>(admins);
    more.add(new Admin(key, Role.ADMIN));
    return List.copyOf(more);
  }

  /**
   * Sets a key's role. Only owners may add or demote an owner, and the last one stays.
   *
   * @param by who asks
   */
  public static List<Admin> put(List<Admin> admins, Admin wanted, String by) {
    var role = roleOf(admins, wanted.identityKey());
    if (role == wanted.role()) {
      return admins;
    }
    if ((role == Role.OWNER || wanted.role() == Role.OWNER) && roleOf(admins, by) != Role.OWNER) {
      throw new TenantError(ErrorCode.FORBIDDEN, "Only an owner can add or change an owner");
    }
    var others =
        role == null
            ? admins
            : role == Role.OWNER
                ? removed(admins, wanted.identityKey(), by)
                : admins.stream()
                    .filter(admin -> !admin.identityKey().equals(wanted.identityKey()))
                    .toList();
    if (others.size() >= MOST) {
      throw new TenantError(ErrorCode.INVALID, "A project can have at most " + MOST + " admins");
    }
    var more = new ArrayList<>(others);
    more.add(wanted);
    return List.copyOf(more);
  }

  /** Sets a key's role for someone who may change the Project itself. */
  static List<Admin> putByProvider(List<Admin> admins, Admin wanted) {
    var others = admins.stream().filter(admin -> !admin.identityKey().equals(wanted.identityKey()));
    var all = Stream.concat(others, Stream.of(wanted)).toList();
    TenantError.require(
        all.stream().anyMatch(admin -> admin.role() == Role.OWNER),
        "a project with members needs an owner: first add one, with --role owner");
    return all;
  }

  /**
   * Without this key.
   *
   * @param by who asks; only an owner removes an owner
   */
  public static List<Admin> removed(List<Admin> admins, String key, String by) {
    var role = roleOf(admins, key);
    if (role == null) {
      throw new TenantError(ErrorCode.INVALID, "User not an admin");
    }
    if (role == Role.OWNER) {
      if (admins.stream().filter(admin -> admin.role() == Role.OWNER).count() == 1) {
        throw new TenantError(ErrorCode.INVALID, "Cannot remove last admin");
      }
      if (roleOf(admins, by) != Role.OWNER) {
        throw new TenantError(ErrorCode.FORBIDDEN, "Only an owner can remove an owner");
      }
    }
    return admins.stream().filter(admin -> !admin.identityKey().equals(key)).toList();
  }

  private static Role roleOf(List<Admin> admins, String key) {
    return admins.stream()
        .filter(admin -> admin.identityKey().equals(key))
        .map(Admin::role)
        .findFirst()
        .orElse(null);
  }
}
