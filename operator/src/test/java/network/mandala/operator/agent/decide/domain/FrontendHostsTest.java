package network.mandala.operator.agent.decide.domain;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.observed.ObservedFrontend;
import org.junit.jupiter.api.Test;

class FrontendHostsTest {

  private static final AnAgent AGENT =
      AnAgent.asking("{source: {image: a}, frontend: {image: 'f:1'}}");

  @Test
  void theFirstFrontendOfAProjectHasTheShortNameToo() {
    var observed = AGENT.with(ObservedFrontend.none()).observed();

    assertThat(FrontendHosts.routed(observed.traffic()))
        .containsExactly("frontend.demo.example.org", "hello-frontend.demo.example.org");
    assertThat(FrontendHosts.url(observed.traffic()))
        .isEqualTo("https://frontend.demo.example.org/");
  }

  @Test
  void anotherOneHasItsOwnName() {
    var observed = AGENT.with(new ObservedFrontend(null, null, "other", null)).observed();

    assertThat(FrontendHosts.routed(observed.traffic()))
        .containsExactly("hello-frontend.demo.example.org");
    assertThat(FrontendHosts.url(observed.traffic()))
        .isEqualTo("https://hello-frontend.demo.example.org/");
  }

  @Test
  void originsAreAsBrowsersWriteThemWhoeverHasTheShortName() {
    var owner = AGENT.with(ObservedFrontend.none()).observed();
    var other = AGENT.with(new ObservedFrontend(null, null, "other", null)).observed();

    assertThat(owner.names().frontendOrigins())
        .isEqualTo("https://frontend.demo.example.org,https://hello-frontend.demo.example.org")
        .isEqualTo(other.names().frontendOrigins());
  }
}
