package network.mandala.gateway.openai;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mandala.fixtures.StubServer;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.chat.Demands;
import network.mandala.gateway.chat.OutputAccumulator;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DemandsTest {
  private static final String TOOLS =
      """
      'tools': [{'type': 'function', 'name': 'a', 'strict': true, 'parameters': {'required': ['x']}},
                {'type': 'function', 'name': 'b', 'parameters': {'required': ['x']}}]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          {'type':'integer'}                              ; 1            ; 1.5
          {'minimum':3}                                   ; 3            ; 2
          {'multipleOf':0.1}                              ; 0.3          ; 0.35
          {'maxLength':2}                                 ; 'ab'         ; 'abc'
          {'pattern':'^(a|[|)[&]\\\\d{2})+$'}             ; 'a[12'       ; 'a\\n'
          {'pattern':'^(?!b)\\\\p{L}+$'}                  ; 'äb'         ; 'ba'
          {'pattern':'\\\\A(?P<a_b>a)(?<c_d>b)\\\\Z'}     ; 'ab'         ; 'ab\\n'
          {'pattern':'(?i)^{a}[^]\\\\z'}                  ; '{A}\\n'     ; '{A}'
          {'format':'style','maxLength':1}                ; 'a'          ; 'ab'
          {'format':'date'}                               ; '2026-02-28' ; '2026-02-30'
          {'format':'regex'}                              ; '(a)'        ; '('
          {'uniqueItems':true}                            ; [1,2]        ; [1,1]
          {'not':{'const':1},'x-own':1}                   ; 2            ; 1
          {'oneOf':[{'minimum':1},{'minimum':2}]}         ; 1            ; 2
          {'if':{'required':['a']},'then':false}          ; {}           ; {'a':1}
          {'unevaluatedProperties':false}                 ; {}           ; {'a':1}
          {'type':'array','items':{'$ref':'#'}}           ; [[[]]]       ; [[1]]
          {'$defs':{'a':{'enum':[1]}},'$ref':'#/$defs/a'} ; 1            ; 2
          {'$schema':'http://json-schema.org/draft-07/schema#','items':[{'const':1}]} ; [1,2] ; [2]
          """)
  void everyKeywordOfAStrictSchemaCounts(String schema, String valid, String invalid) {
    assertThat(problem(strict(schema), valid, "")).isEmpty();
    assertThat(problem(strict(schema), invalid, ""))
        .startsWith("text.format: the model's answer breaks the schema at #");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Sure!", "{'a':", "{} and more", "[]"})
  void jsonModeNeedsOneObject(String text) {
    assertThat(problem(demands("'text':{'format':{'type':'json_object'}}"), text, ""))
        .contains("is not");
  }

  @Test
  void aProblemQuotesNothingOfTheAnswer() {
    assertThat(problem(strict("{'additionalProperties':{'const':1}}"), "{'secret':'secret'}", ""))
        .contains("#/additionalProperties/const")
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          'auto'                         ; `` ; ``
          'auto'                         ; b  ; ``
          'auto'                         ; a  ; tools: the model's call of a breaks the schema at #/required
          'required'                     ; b  ; ``
          'required'                     ; `` ; tool_choice: the model called no tool
          'required'                     ; c  ; tool_choice: the model called a tool that is not allowed
          'none'                         ; b  ; tool_choice: the model called a tool that is not allowed
          {'type':'function','name':'b'} ; b  ; ``
          {'type':'function','name':'a'} ; b  ; tool_choice: the model called a tool that is not allowed
          {'type':'allowed_tools','mode':'auto','tools':[{'type':'function','name':'a'}]} ; `` ; ``
          {'type':'allowed_tools','mode':'auto','tools':[{'type':'function','name':'a'}]} ; b  ; tool_choice: the model called a tool that is not allowed
          """)
  void callsMustFitTheChoiceAndStrictTools(String choice, String called, String problem) {
    assertThat(
            problem(demands(TOOLS + ",'tool_choice':" + choice), "Hello", called)
                .replaceAll(": try again.*", ""))
        .isEqualTo(problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'$ref':'URL/a'}",
        "{'properties':{'a':{'items':{'$ref':'URL/a'}}}}",
        "{'$schema':'URL/a'}",
        "{'$id':'URL/b','$ref':'a'}",
        "{'$ref':'classpath:draft-07/schema'}",
        "{'$ref':'#/$defs/missing'}",
        "{'pattern':'('}",
        "{'pattern':'^?^?'}",
        "{'pattern':'(a)\\\\1'}",
        "{'patternProperties':{'(':{}}}",
        "{'$defs':{'a':{'pattern':'('}},'items':{'$ref':'#/$defs/a'}}",
        "{'$defs':{'a':{'pattern':'('}},'$dynamicRef':'#/$defs/a'}"
      })
  void aSchemaThatCannotBeCheckedIsRefusedAndNothingIsFetched(String schema) {
    var fetched = new AtomicInteger();
    try (var server = StubServer.startConcurrent()) {
      server.on(
          "/a",
          exchange -> {
            fetched.incrementAndGet();
            StubServer.respond(exchange, 200, "{}");
          });

      assertThatThrownBy(() -> strict(schema.replace("URL", server.url())))
          .hasMessageStartingWith("text.format: must be a valid JSON schema");
    }
    assertThat(fetched).hasValue(0);
  }

  @Test
  void aCheckThatWouldNeverEndFails() {
    var doubling =
        IntStream.range(0, 60)
            .mapToObj(
                i ->
                    "'%d':{'allOf':[{'$ref':'#/$defs/%2$d'},{'$ref':'#/$defs/%2$d'}]}"
                        .formatted(i, i + 1))
            .collect(Collectors.joining(",", "{'$ref':'#/$defs/0','$defs':{'60':{},", "}}"));
    var text = "'" + "a".repeat(60) + "!'";

    assertThat(
            new String[] {
              doubling,
              "{'$ref':'#'}",
              "{'pattern':'^(.*a){40}$'}",
              "{'pattern':'$" + "(|)".repeat(60) + "(?!)'}"
            })
        .allSatisfy(
            schema -> assertThat(problem(strict(schema), text, "")).contains("too much work"));
  }

  @Test
  void aRefusalNamesThePattern() {
    assertThatThrownBy(() -> strict("{'pattern':'a++'}")).hasMessageContaining("'a++'");
  }

  @Test
  void aSchemaThatWouldFillTheHeapIsRefusedBeforeItIsCompiled() {
    var name = "a".repeat(501);

    assertThat(
            new String[] {
              "{'allOf':[" + "{},".repeat(20_000) + "{}]}",
              "{'$id':'urn:" + name + "','$defs':{'a':{}}}",
              "{'properties':{'" + name + "':{}}}"
            })
        .allSatisfy(
            schema -> assertThatThrownBy(() -> strict(schema)).hasMessageContaining("too large"));
  }

  @Test
  void aCheckDoesNotCopyTheSchemaForEachFailure() {
    var demands =
        strict(
            "{'$defs':{'c':{'const':'%s'}},'allOf':[%s{}]}"
                .formatted(
                    "a".repeat(100_000), "{'propertyNames':{'$ref':'#/$defs/c'}},".repeat(500)));
    var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = thread.getCurrentThreadAllocatedBytes();

    assertThat(problem(demands, "{'a':1}", "")).isNotEmpty();
    assertThat(thread.getCurrentThreadAllocatedBytes() - before).isLessThan(25_000_000);
  }

  private static Demands strict(String schema) {
    return demands(
        "'text':{'format':{'type':'json_schema','strict':true,'schema':" + schema + "}}");
  }

  private static Demands demands(String members) {
    var body = ("{'model':'m','input':'x'," + members + "}").replace('\'', '"');
    return new Demands(CallReader.parse(Endpoint.RESPONSES, body).conversation(), "text.format");
  }

  /** Empty if the answer passes. It calls the tool, if one is named, without arguments. */
  private static String problem(Demands demands, String text, String tool) {
    var answer = Json.object();
    var message = answer.putArray("choices").addObject().putObject("message");
    message.put("content", text.replace('\'', '"'));
    if (!tool.isEmpty()) {
      message.putArray("tool_calls").addObject().putObject("function").put("name", tool);
    }
    try {
      demands.check(new OutputAccumulator("call_", false).whole(answer));
      return "";
    } catch (ApiError e) {
      return e.getMessage();
    }
  }
}
