package network.mandala.gateway.openai;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ItemReferencesTest {
  @ParameterizedTest
  @CsvSource({
    "ai-sdk/openai/3.0.141 ai-sdk/provider-utils/4.0.1 runtime/node.js/22, true",
    "ai-sdk-openai/4.0.145 ai-sdk-provider-utils/5.0.99 node.js/26, true",
    "ai/6.0.347, true",
    "OpenAI/JS 7.83.0, false"
  })
  void onlyTheVercelSdkGetsItsOutputInAnItemsId(String userAgent, boolean expected) {
    assertThat(ItemReferences.areSentBy(userAgent)).isEqualTo(expected);
  }
}
