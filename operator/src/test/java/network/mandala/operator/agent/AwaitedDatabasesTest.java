package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwaitedDatabasesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ports: []                                                  | ''
          databases: {redis: {}, mysql: {}}                          | hello-mysql:3306 hello-redis:6379
          databases: {redis: {}}, env: {CACHE: '${{REDIS_URL}}'}     | hello-redis:6379
          env: {DB: '${{shop.DATABASE_URL}}'}                        | shop-postgres:5432
          """)
  void aPodWaitsForTheDatabasesWhoseVariablesItGets(String members, String addresses) {
    var shop = AnAgent.asking("{source: {image: a}, databases: {postgres: {}}}").observed().agent();
    shop.getMetadata().setName("shop");
    var agent = AnAgent.asking("{source: {image: a}, %s}".formatted(members)).beside(shop);

    var deployment = agent.running(agent.target("a"), 1, 1).observed().deployment();

    assertThat(
            deployment.getSpec().getTemplate().getSpec().getInitContainers().stream()
                .flatMap(container -> container.getArgs().stream()))
        .containsExactly(addresses.isEmpty() ? new String[0] : addresses.split(" ", -1));
  }
}
