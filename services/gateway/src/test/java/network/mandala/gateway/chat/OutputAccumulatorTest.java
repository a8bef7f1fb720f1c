package network.mandala.gateway.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mandala.gateway.testing.Calls;
import network.mandala.http.Json;
import network.mandala.inference.client.RunnerFailed;
import org.junit.jupiter.api.Test;

/** Answers as llama.cpp and vLLM write them. */
class OutputAccumulatorTest {
  @Test
  void aToolCallComesWholeOrInPieces() {
    var whole =
        new OutputAccumulator("call_x", false)
            .whole(
                Calls.json(
                    """
                    {"choices": [{"finish_reason": "tool_calls", "message": {"role": "assistant", "content": null, "tool_calls": [
                      {"type": "function", "id": "c1", "function": {"name": "weather", "arguments": "{\\"city\\":\\"Paris\\"}"}}]}}]}
                    """));
    var pieces = new ArrayList<OutputDelta>();
    var streamed = new OutputAccumulator("call_x", false);
    for (var event :
        List.of(
            "{\"choices\":[{\"finish_reason\":null,\"delta\":{\"role\":\"assistant\",\"content\":null}}]}",
            "{\"choices\":[{\"delta\":{\"tool_calls\":[{\"index\":0,\"id\":\"c1\",\"type\":\"function\",\"function\":{\"name\":\"weather\",\"arguments\":\"{\"}}]}}]}",
            "{\"choices\":[{\"delta\":{\"tool_calls\":[{\"index\":0,\"function\":{\"arguments\":\"\\\"city\\\":\\\"Paris\\\"}\"}}]}}]}",
            "{\"choices\":[{\"finish_reason\":\"tool_calls\",\"delta\":{}}]}",
            "{\"choices\":[],\"usage\":{\"completion_tokens\":20}}")) {
      streamed.event(Calls.json(event), pieces::add);
    }

    assertThat(streamed.complete().calls())
        .isEqualTo(whole.calls())
        .containsExactly(new ToolCall("c1", "weather", "{\"city\":\"Paris\"}"));
    assertThat(pieces)
        .containsExactly(
            new OutputDelta.CallBegins(0, "c1", "weather"),
            new OutputDelta.Arguments(0, "{"),
            new OutputDelta.Arguments(0, "\"city\":\"Paris\"}"));
    assertThat(streamed.finishReason()).isEqualTo("tool_calls");
  }

  /** vLLM says "stop" where a tool had to be called, and some models give their calls no ids. */
  @Test
  void whatARunnerLeavesOutIsAdded() {
    var written =
        new OutputAccumulator("call_x", false)
            .whole(
                Calls.json(
                    """
                    {"choices": [{"finish_reason": "stop", "message": {"content": "", "tool_calls": [
                      {"function": {"name": "now", "arguments": ""}}, {"id": "", "function": {"name": "now", "arguments": "{}"}}]}}]}
                    """));

    assertThat(written.finishReason()).isEqualTo("tool_calls");
    assertThat(written.calls())
        .containsExactly(
            new ToolCall("call_x0", "now", "{}"), new ToolCall("call_x1", "now", "{}"));
  }

  /** As vLLM answers when max_tokens ends the thinking. */
  @Test
  void reasoningIsNotText() {
    var written =
        new OutputAccumulator("call_x", false)
            .whole(
                Calls.json(
                    """
                    {"choices": [{"finish_reason": "length",
                      "message": {"role": "assistant", "content": null, "reasoning": "hm"}}]}
                    """));

    assertThat(written.text()).isEmpty();
    assertThat(written.thoughts()).isEqualTo("hm");
    assertThat(written.finishReason()).isEqualTo("length");
  }

  /** Whoever goes away pays for them: the model worked. */
  @Test
  void thoughtsComeInPiecesToo() {
    var pieces = new ArrayList<OutputDelta>();
    var written = new OutputAccumulator("call_x", false);
    for (var name : List.of("reasoning_content", "reasoning")) {
      written.event(
          Calls.json("{\"choices\":[{\"delta\":{\"%s\":\"hm\"}}]}".formatted(name)), pieces::add);
    }

    assertThat(pieces)
        .containsExactly(new OutputDelta.Thought("hm"), new OutputDelta.Thought("hm"));
    assertThat(written.text()).isEmpty();
  }

  @Test
  void onlyOneToolIsCalledWhereMoreAreNotWanted() {
    var pieces = new ArrayList<OutputDelta>();
    var written = new OutputAccumulator("call_x", true);
    for (int index : List.of(0, 1)) {
      written.event(
          Calls.json(
              "{\"choices\":[{\"delta\":{\"tool_calls\":[{\"index\":%d,\"id\":\"c\",\"function\":{\"name\":\"now\",\"arguments\":\"{}\"}}]}}]}"
                  .formatted(index)),
          pieces::add);
    }

    assertThat(written.calls()).containsExactly(new ToolCall("c", "now", "{}"));
    assertThat(pieces).hasSize(2);
  }

  @Test
  void anErrorInAStreamIsAFailureThatRepeatsNothing() {
    assertThatThrownBy(
            () ->
                new OutputAccumulator("", false)
                    .event(Calls.json("{\"error\":{\"message\":\"secret\"}}"), piece -> {}))
        .isInstanceOf(RunnerFailed.class)
        .hasMessageNotContaining("secret");
  }

  @Test
  void aWholeResponseCanArriveAsOneEvent() throws IOException {
    var written = new OutputAccumulator("call_", false);

    written.event(
        Json.PLAIN.readTree(
            "{\"choices\":[{\"message\":{\"content\":\"Paris\"},\"finish_reason\":\"stop\"}]}"),
        piece -> {});

    assertThat(written.complete().text()).isEqualTo("Paris");
  }
}
