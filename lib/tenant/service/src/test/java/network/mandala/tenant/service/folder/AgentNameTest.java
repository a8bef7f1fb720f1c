package network.mandala.tenant.service.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentNameTest {
  @ParameterizedTest
  @CsvSource({
    "claw, claw",
    "My Bot, my-bot",
    "my_bot.v2/, my-bot-v2",
    "2024-shop, shop",
    "a-name-that-is-much-longer-than-a-host-name-may-be, a-name-that-is-much-longer-than-a-host-n",
    "---, ''",
    "/, ''",
  })
  void anAgentIsCalledAsItsFolder(String folder, String name) {
    assertThat(AgentName.ofFolder(Path.of(folder)).orElse("")).isEqualTo(name);
  }
}
