package network.mandala.tenant.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Role;
import org.junit.jupiter.api.Test;

class AdminChangeTest {
  private static final Admin OWNER = new Admin("02aa", Role.OWNER);
  private static final Admin ADMIN = new Admin("02bb", Role.ADMIN);

  @Test
  void theFirstMemberMustBeAnOwner() {
    assertThatThrownBy(() -> AdminChange.putByProvider(List.of(), ADMIN))
        .hasMessageContaining("--role owner");
    assertThat(AdminChange.putByProvider(List.of(), OWNER)).containsExactly(OWNER);
  }

  @Test
  void aMembersRoleIsReplaced() {
    var viewer = new Admin(ADMIN.identityKey(), Role.VIEWER);

    assertThat(AdminChange.putByProvider(List.of(OWNER, ADMIN), viewer))
        .containsExactly(OWNER, viewer);
  }
}
