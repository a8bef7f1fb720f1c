package network.mandala.tenant.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mandala.crds.project.Contacts;
import org.junit.jupiter.api.Test;

class ProjectServiceTest {
  @Test
  void wrongContactsAreRefusedInWordsBeforeTheClusterIsAsked() {
    var service = new ProjectService(null);

    assertThatThrownBy(() -> service.setContacts(new Contacts(List.of("nonsense"), null)))
        .hasMessageContaining("not an email address");
    assertThatThrownBy(() -> service.setContacts(new Contacts(null, List.of("http://a.test/"))))
        .hasMessageContaining("must be an https:// URL");
  }
}
