package network.mandala.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import network.mandala.cli.connection.FolderLinks.Copy;
import network.mandala.cli.connection.FolderLinks.Link;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderLinksTest {
  @Test
  void aFolderFollowsAMoveAndItsUndo(@TempDir Path config, @TempDir Path folder) {
    var links = new FolderLinks(config);
    links.remember(folder, new Link("demo", "shop", List.of(at("a"), at("b")), null));

    links.move(at("a"), at("c"));
    assertThat(links.find(folder).orElseThrow().followed()).containsExactly(at("c"), at("b"));

    links.move(at("c"), at("a"));
    assertThat(links.find(folder).orElseThrow().followed()).containsExactly(at("a"), at("b"));
  }

  private static Copy at(String provider) {
    return new Copy(provider, "https://%s.test".formatted(provider), "demo", List.of("shop"));
  }
}
