package network.mandala.bridge.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import network.mandala.runtime.http.JsonBody;
import network.mandala.runtime.http.Refusal;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldsTest {
  record Order(
      @Size(max = 3) String name,
      @Min(1) @Max(9) long count,
      @Omittable Long seconds,
      @Omittable @OneOf({"viewer", "admin"}) @Default("viewer") TenantRole role) {}

  @Test
  void anOmittedMemberIsNullOrHasItsDefault() {
    assertThat(read("{'name': 'abc', 'count': 9}"))
        .isEqualTo(new Order("abc", 9, null, TenantRole.VIEWER));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{} | /name is missing; /count must be a whole number from 1 to 9",
        "{'name': 'abcd', 'count': 1} | /name must be a string of 1 to 3 characters",
        "{'name': null, 'count': 1} | /name must be a string of 1 to 3 characters",
        "{'name': 'a', 'count': 10} | /count must be a whole number from 1 to 9",
        "{'name': 'a', 'count': 1, 'seconds': 1.5} | /seconds must be a whole number",
        "{'name': 'a', 'count': 1, 'role': 'owner'} | /role must be one of admin, viewer",
        "{'name': 'a', 'count': 1, 'x': 1} | /x is unknown; allowed: count, name, role, seconds"
      })
  void theRecordsRulesAreEnforced(String body, String detail) {
    var refusal = catchThrowableOfType(Refusal.class, () -> read(body));

    assertThat(JsonBody.parseObject(refusal.reply().body()).path("detail").asText())
        .isEqualTo(detail);
  }

  private static Order read(String text) {
    var body = JsonBody.parseObject(text.replace('\'', '"').getBytes(UTF_8));
    return new Fields<>(Order.class, () -> body).read();
  }
}
