package network.mandala.gateway.openai;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Objects;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.testing.Calls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallReaderTest {
  @Test
  void theRunnersRequestIsRebuiltFromKnownFields() {
    var call =
        CallReader.parse(
            Endpoint.CHAT,
            """
            {"model": "tiny", "user": "me", "metadata": {"a": "b"}, "store": true, "tools": [], "n": 1,
             "logprobs": false, "temperature": 1, "seed": 7, "stop": "END", "max_completion_tokens": 9,
             "cache_prompt": true, "stream": true, "stream_options": {"include_usage": true},
             "messages": [{"role": "developer", "content": "be brief", "name": "x"},
                          {"role": "user", "content": [{"type": "text", "text": "héllo"}, {"type": "text", "text": "!"}]}]}
            """);

    assertThat(Calls.json(call.body().toString()))
        .isEqualTo(
            Calls.json(
                """
                {"model": "tiny", "temperature": 1.0, "seed": 7, "stop": ["END"],
                 "messages": [{"role": "system", "content": "be brief"}, {"role": "user", "content": "héllo!"}]}
                """));
    assertThat(call.maxTokens()).isEqualTo(9);
    assertThat(call.stream() && call.includeUsage()).isTrue();
    assertThat(call.promptBytes()).isEqualTo(15);
    assertThat(call.toString()).doesNotContain("brief");
  }

  /** The name of the switch is that of the templates, as both llama.cpp and vLLM hand it on. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "CHAT | 'reasoning_effort':'low' | {'reasoning_effort':'low'}",
        "CHAT | 'reasoning_effort':'none' | {'chat_template_kwargs':{'enable_thinking':false}}",
        "CHAT | 'chat_template_kwargs':{'a':true} | {'chat_template_kwargs':{'a':true}}",
        "CHAT | 'chat_template_kwargs':{} | {}",
        "RESPONSES | 'reasoning':{'effort':'high'} | {'reasoning_effort':'high'}",
        "RESPONSES | 'reasoning':{'effort':null,'summary':'auto'} | {}",
        "MESSAGES | 'thinking':{'type':'disabled'} | {'chat_template_kwargs':{'enable_thinking':false}}",
        "MESSAGES | 'thinking':{'type':'enabled','budget_tokens':9} | {'chat_template_kwargs':{'enable_thinking':true,'thinking_budget':9}}"
      })
  void howMuchAModelThinksIsTheCallersChoice(Endpoint endpoint, String member, String told) {
    var body = CallReader.parse(endpoint, asking(member)).body();

    assertThat(body.retain("reasoning_effort", "chat_template_kwargs"))
        .isEqualTo(Calls.json(told.replace('\'', '"')));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'reasoning_effort':'utmost' | reasoning_effort",
        "'reasoning_effort':7 | reasoning_effort",
        "'chat_template_kwargs':{'messages':[]} | chat_template_kwargs",
        "'chat_template_kwargs':'x' | chat_template_kwargs"
      })
  void otherWaysToThinkAreRefusedByName(String member, String param) {
    assertThatThrownBy(() -> CallReader.parse(Endpoint.CHAT, asking(member)))
        .isInstanceOfSatisfying(ApiError.class, e -> assertThat(e.param()).isEqualTo(param));
  }

  private static String asking(String member) {
    return "{'model':'m','max_tokens':9,'input':'x','messages':[{'role':'user','content':'x'}],%s}"
        .formatted(member)
        .replace('\'', '"');
  }

  /** What published clients send for the same conversation, each in its own format. */
  @Test
  void aConversationIsTheSameToARunnerWhicheverClientSendsIt() {
    var chat =
        CallReader.parse(
            Endpoint.CHAT,
            """
            {"model": "m", "max_tokens": 50, "temperature": 0.5, "tool_choice": "required", "parallel_tool_calls": false,
             "tools": [{"type": "function", "function": {"name": "weather", "description": "of a city",
                        "parameters": {"type": "object", "properties": {"city": {"type": "string"}}}}}],
             "messages": [{"role": "system", "content": "be brief"}, {"role": "user", "content": "Paris?"},
                          {"role": "assistant", "tool_calls": [
                            {"id": "c1", "type": "function", "function": {"name": "weather", "arguments": "{\\"city\\":\\"Paris\\"}"}}]},
                          {"role": "tool", "tool_call_id": "c1", "content": "rain"}, {"role": "user", "content": "and now?"}]}
            """);
    var responses =
        CallReader.parse(
            Endpoint.RESPONSES,
            """
            {"model": "m", "max_output_tokens": 50, "temperature": 0.5, "tool_choice": "required", "parallel_tool_calls": false,
             "store": true, "include": [], "instructions": "be brief",
             "tools": [{"type": "function", "name": "weather", "description": "of a city", "strict": false,
                        "parameters": {"type": "object", "properties": {"city": {"type": "string"}}}}],
             "input": [{"role": "user", "content": "Paris?"}, {"type": "reasoning", "id": "r", "summary": []},
                       {"type": "function_call", "id": "f", "call_id": "c1", "name": "weather", "arguments": "{\\"city\\":\\"Paris\\"}"},
                       {"type": "function_call_output", "call_id": "c1", "output": "rain"},
                       {"type": "message", "role": "user", "content": [{"type": "input_text", "text": "and now?"}]}]}
            """);
    var messages =
        CallReader.parse(
            Endpoint.MESSAGES,
            """
            {"model": "m", "max_tokens": 50, "temperature": 0.5, "tool_choice": {"type": "any", "disable_parallel_tool_use": true},
             "system": [{"type": "text", "text": "be brief", "cache_control": {"type": "ephemeral"}}],
             "tools": [{"name": "weather", "description": "of a city",
                        "input_schema": {"type": "object", "properties": {"city": {"type": "string"}}}}],
             "messages": [{"role": "user", "content": "Paris?"},
                          {"role": "assistant", "content": [{"type": "thinking", "thinking": "hm", "signature": "s"},
                                                            {"type": "tool_use", "id": "c1", "name": "weather", "input": {"city": "Paris"}}]},
                          {"role": "user", "content": [{"type": "tool_result", "tool_use_id": "c1", "content": [{"type": "text", "text": "rain"}]},
                                                       {"type": "text", "text": "and now?"}]}]}
            """);

    assertThat(chat.body())
        .isEqualTo(
            Calls.json(
                """
                {"model": "m", "temperature": 0.5, "tool_choice": "required", "parallel_tool_calls": false,
                 "tools": [{"type": "function", "function": {"name": "weather", "description": "of a city",
                            "parameters": {"type": "object", "properties": {"city": {"type": "string"}}}}}],
                 "messages": [{"role": "system", "content": "be brief"}, {"role": "user", "content": "Paris?"},
                              {"role": "assistant", "content": "", "tool_calls": [
                                {"id": "c1", "type": "function", "function": {"name": "weather", "arguments": "{\\"city\\":\\"Paris\\"}"}}]},
                              {"role": "tool", "tool_call_id": "c1", "content": "rain"}, {"role": "user", "content": "and now?"}]}
                """));
    assertThat(responses.body()).isEqualTo(chat.body());
    assertThat(messages.body()).isEqualTo(chat.body());
    assertThat(List.of(responses.maxTokens(), messages.maxTokens())).containsOnly(chat.maxTokens());
    assertThat(chat.promptBytes()).as("with the tools").isGreaterThan(150);
  }

  @Test
  void theOnlyToolThatMayBeCalledIsTheOnlyOneThatARunnerIsShown() {
    var call =
        CallReader.parse(
            Endpoint.CHAT,
            """
            {"model": "m", "messages": [{"role": "user", "content": "x"}],
             "tool_choice": {"type": "function", "function": {"name": "b"}},
             "tools": [{"type": "function", "function": {"name": "a"}}, {"type": "function", "function": {"name": "b"}}]}
            """);

    assertThat(call.body().path("tool_choice").asText()).isEqualTo("required");
    assertThat(call.body().path("tools").findValuesAsText("name")).containsExactly("b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CHAT      | "response_format":{"type":"json_schema","json_schema":{"name":"answer","strict":true,"schema":{"type":"object"}}}
          RESPONSES | "text":{"format":{"type":"json_schema","name":"answer","strict":true,"schema":{"type":"object"}}}
          MESSAGES  | "output_config":{"format":{"type":"json_schema","schema":{"type":"object"}}}
          """)
  void aSchemaForTheAnswerReachesTheRunner(Endpoint endpoint, String member) {
    var call =
        CallReader.parse(
            endpoint,
            "{\"model\":\"m\",\"max_tokens\":9,\"input\":\"x\",\"messages\":[{\"role\":\"user\",\"content\":\"x\"}],%s}"
                .formatted(member));

    assertThat(call.body().path("response_format").toString())
        .isEqualTo(
            "{\"type\":\"json_schema\",\"json_schema\":{\"name\":\"answer\",\"schema\":{\"type\":\"object\"},\"strict\":true}}");
  }

  /** Some clients send every switch, and every turn as they got it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"role\":\"assistant\",\"content\":null}",
        "{\"role\":\"assistant\"}",
        "{\"role\":\"assistant\",\"content\":null,\"tool_calls\":[],\"refusal\":null}",
        "{\"role\":\"assistant\",\"content\":[{\"type\":\"refusal\",\"refusal\":\"\"}]}"
      })
  void turnsWithoutATextAndSwitchesThatAreOffAreTaken(String turn) {
    var call =
        CallReader.parse(
            Endpoint.CHAT,
            "{\"model\":\"m\",\"top_logprobs\":0,\"logprobs\":false,\"functions\":[],\"messages\":[%s,{\"role\":\"user\",\"content\":\"x\"}]}"
                .formatted(turn));

    assertThat(call.body().at("/messages/0").toString())
        .isEqualTo("{\"role\":\"assistant\",\"content\":\"\"}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CHAT       | []                                                     | ''
          CHAT       | {"model":"m"}                                          | messages
          CHAT       | {"model":"m","messages":[{"role":"robot"}]}            | messages[0].role
          CHAT       | {"model":"m","messages":[{"role":"tool","content":"x"}]} | messages[0].tool_call_id
          CHAT       | {"model":"m","messages":[{"role":"user","content":1}]} | messages[0].content
          CHAT       | {"messages":[{"role":"user","content":"x"}]}           | model
          CHAT       | {"model":"m","messages":[{"role":"user","content":"x"}],"tools":[{"type":"web_search"}]} | tools[0].type
          CHAT       | {"model":"m","messages":[{"role":"user","content":"x"}],"tools":[{"type":"function","function":{}}]} | tools[0].function.name
          CHAT       | {"model":"m","messages":[{"role":"user","content":"x"}],"tool_choice":"required"} | tool_choice
          CHAT       | {"model":"m","messages":[{"role":"user","content":"x"}],"functions":[{}]} | functions
          CHAT       | {"model":"m","messages":[{"role":"user","content":"x"}],"logprobs":true} | logprobs
          CHAT       | {"model":"m","messages":[{"role":"user","content":[{"type":"image_url"}]}]} | messages[0].content[0]
          CHAT       | {"model":"m","messages":[{"role":"user","content":"x"}],"response_format":{"type":"json_schema"}} | response_format
          RESPONSES  | {"model":"m","input":[]}                               | input
          RESPONSES  | {"model":"m","input":"x","previous_response_id":"r"}   | previous_response_id
          RESPONSES  | {"model":"m","input":"x","conversation":"c"}           | conversation
          RESPONSES  | {"model":"m","input":"x","background":true}            | background
          RESPONSES  | {"model":"m","input":"x","tools":[{"type":"web_search"}]} | tools[0].type
          RESPONSES  | {"model":"m","input":[{"type":"item_reference","id":"i"}]} | input[0]
          RESPONSES  | {"model":"m","input":[{"role":"user","content":[{"type":"input_image"}]}]} | input[0].content[0]
          MESSAGES   | {"model":"m","max_tokens":9}                           | messages
          MESSAGES   | {"model":"m","messages":[{"role":"user","content":"x"}]} | max_tokens
          MESSAGES   | {"model":"m","max_tokens":9,"messages":[{"role":"user","content":[{"type":"image"}]}]} | messages.0.content
          MESSAGES   | {"model":"m","max_tokens":9,"messages":[{"role":"user","content":"x"}],"tools":[{"type":"bash_20250124","name":"bash"}]} | tools.0.type
          COMPLETION | {"model":"m","prompt":"x","temperature":3}             | temperature
          COMPLETION | {"model":"m","prompt":"x","logprobs":0}                | logprobs
          COMPLETION | {"model":"m","prompt":"x","n":2}                       | n
          COMPLETION | {"model":"m","prompt":"x","max_tokens":0}              | max_tokens
          COMPLETION | {"model":"m","prompt":"x","max_tokens":1.5}            | max_tokens
          COMPLETION | {"model":"m","prompt":[1,2]}                           | prompt
          EMBEDDINGS | {"model":"m","input":[]}                               | input
          EMBEDDINGS | {"model":"m","input":[[1]]}                            | input
          EMBEDDINGS | {"model":"m","input":"x","dimensions":3}               | dimensions
          """)
  void whatIsWrongOrNotSupportedIsNamed(Endpoint endpoint, String body, String param) {
    assertThatThrownBy(() -> CallReader.parse(endpoint, body))
        .isInstanceOfSatisfying(
            ApiError.class,
            error -> {
              assertThat(error.status()).isEqualTo(400);
              assertThat(Objects.toString(error.param(), "")).isEqualTo(param);
            });
  }
}
