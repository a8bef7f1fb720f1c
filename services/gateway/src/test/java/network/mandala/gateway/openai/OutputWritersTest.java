package network.mandala.gateway.openai;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import network.mandala.gateway.anthropic.MessagesWriter;
import network.mandala.gateway.charging.CallCharge;
import network.mandala.gateway.chat.Event;
import network.mandala.gateway.chat.OutputAccumulator;
import network.mandala.gateway.chat.OutputDelta;
import network.mandala.gateway.chat.OutputWriter;
import network.mandala.gateway.metering.Usage;
import network.mandala.gateway.testing.Calls;
import org.junit.jupiter.api.Test;

/** The same answer, a text and then a tool to be run, in the format of each client. */
class OutputWritersTest {
  private static final CallCharge SETTLED = new CallCharge(new Usage(7, 5, 1, 1, 1, true), 12_000);
  private static final List<String> RUNNER =
      List.of(
          "{\"choices\":[{\"delta\":{\"content\":\"Let me \"}}]}",
          "{\"choices\":[{\"delta\":{\"content\":\"see\"}}]}",
          "{\"choices\":[{\"delta\":{\"tool_calls\":[{\"index\":0,\"id\":\"c1\",\"function\":{\"name\":\"now\",\"arguments\":\"{\"}}]}}]}",
          "{\"choices\":[{\"delta\":{\"tool_calls\":[{\"index\":0,\"function\":{\"arguments\":\"}\"}}]}}]}",
          "{\"choices\":[{\"finish_reason\":\"tool_calls\",\"delta\":{}}]}");

  private static ModelCall call(Endpoint endpoint) {
    return CallReader.parse(
        endpoint,
        "{\"model\":\"m\",\"max_tokens\":9,\"input\":\"x\",\"messages\":[{\"role\":\"user\",\"content\":\"x\"}],"
            + "\"stream_options\":{\"include_usage\":true}}");
  }

  private static List<Event> flow(OutputWriter writer) {
    var written = new OutputAccumulator("call_", false);
    var events = new ArrayList<>(writer.begin());
    RUNNER.forEach(
        event -> written.event(Calls.json(event), piece -> events.addAll(writer.piece(piece))));
    events.addAll(writer.end(written, SETTLED));
    return events;
  }

  private static JsonNode whole(OutputWriter writer) {
    return Calls.json(
        writer.whole(
            new OutputAccumulator("call_", false)
                .whole(
                    Calls.json(
                        """
                        {"choices": [{"finish_reason": "tool_calls", "message": {"content": "Let me see", "tool_calls": [
                          {"id": "c1", "function": {"name": "now", "arguments": "{}"}}]}}]}
                        """)),
            SETTLED));
  }

  @Test
  void chatCompletionsHaveChunks() {
    var events = flow(new CompletionWriter(call(Endpoint.CHAT), "chatcmpl-1", 3));

    assertThat(events).allMatch(event -> event.name().isEmpty());
    assertThat(events.getLast().data()).isEqualTo("[DONE]");
    var chunks = events.stream().limit(events.size() - 1L).map(e -> Calls.json(e.data())).toList();
    assertThat(chunks.stream().map(chunk -> chunk.at("/choices/0/delta").toString()))
        .containsExactly(
            "{\"role\":\"assistant\",\"content\":\"Let me \"}",
            "{\"content\":\"see\"}",
            "{\"tool_calls\":[{\"index\":0,\"id\":\"c1\",\"type\":\"function\",\"function\":{\"name\":\"now\",\"arguments\":\"\"}}]}",
            "{\"tool_calls\":[{\"index\":0,\"function\":{\"arguments\":\"{\"}}]}",
            "{\"tool_calls\":[{\"index\":0,\"function\":{\"arguments\":\"}\"}}]}",
            "{}",
            "");
    assertThat(chunks.get(5).at("/choices/0/finish_reason").asText()).isEqualTo("tool_calls");
    assertThat(chunks.getLast().at("/usage/cost_msat").asLong()).isEqualTo(12_000);
    assertThat(
            whole(new CompletionWriter(call(Endpoint.CHAT), "chatcmpl-1", 3))
                .at("/choices/0/message/tool_calls/0/function/name")
                .asText())
        .isEqualTo("now");
  }

  /** Something is sent while a model thinks, so that who has gone is noticed. */
  @Test
  void everyClientHearsThatTheModelThinks() {
    var thought = new OutputDelta.Thought("hm");
    var chat = new CompletionWriter(call(Endpoint.CHAT), "chatcmpl-1", 3).piece(thought);
    var responses = new ResponsesWriter(call(Endpoint.RESPONSES).conversation(), "resp_1", 3);

    assertThat(Calls.json(chat.getFirst().data()).at("/choices/0/delta/reasoning_content").asText())
        .isEqualTo("hm");
    assertThat(responses.piece(thought))
        .extracting(Event::name)
        .containsExactly("response.in_progress");
    assertThat(new MessagesWriter("msg_1", "m", 7).piece(thought))
        .containsExactly(new Event("ping", "{\"type\":\"ping\"}"));
  }

  @Test
  void responsesHaveTypedEventsAndEndWithTheWholeResponse() {
    var events =
        flow(new ResponsesWriter(call(Endpoint.RESPONSES).conversation(), "resp_1", 3)).stream()
            .map(event -> Calls.json(event.data()))
            .toList();

    assertThat(events.stream().map(event -> event.path("type").asText()))
        .containsExactly(
            "response.created",
            "response.in_progress",
            "response.output_item.added",
            "response.content_part.added",
            "response.output_text.delta",
            "response.output_text.delta",
            "response.output_text.done",
            "response.content_part.done",
            "response.output_item.done",
            "response.output_item.added",
            "response.function_call_arguments.delta",
            "response.function_call_arguments.delta",
            "response.function_call_arguments.done",
            "response.output_item.done",
            "response.completed");
    assertThat(events.stream().map(event -> event.path("sequence_number").asInt())).isSorted();
    assertThat(events.get(12).path("output_index").asInt()).isEqualTo(1);
    assertThat(events.getLast().path("response"))
        .isEqualTo(
            whole(new ResponsesWriter(call(Endpoint.RESPONSES).conversation(), "resp_1", 3)));
    assertThat(events.getLast().at("/response/output").toString())
        .isEqualTo(
            "[{\"id\":\"msg_10\",\"type\":\"message\",\"status\":\"completed\",\"role\":\"assistant\","
                + "\"content\":[{\"type\":\"output_text\",\"text\":\"Let me see\",\"annotations\":[]}]},"
                + "{\"id\":\"fc_11\",\"type\":\"function_call\",\"status\":\"completed\",\"call_id\":\"c1\","
                + "\"name\":\"now\",\"arguments\":\"{}\"}]");
  }

  @Test
  void messagesHaveBlocks() {
    var events = flow(new MessagesWriter("msg_1", "m", 4));

    assertThat(events.stream().map(Event::name))
        .containsExactly(
            "message_start",
            "content_block_start",
            "content_block_delta",
            "content_block_delta",
            "content_block_stop",
            "content_block_start",
            "content_block_delta",
            "content_block_delta",
            "content_block_stop",
            "message_delta",
            "message_stop");
    assertThat(events.get(5).data())
        .isEqualTo(
            "{\"type\":\"content_block_start\",\"index\":1,\"content_block\":"
                + "{\"type\":\"tool_use\",\"id\":\"c1\",\"name\":\"now\",\"input\":{}}}");
    assertThat(events.get(9).data())
        .isEqualTo(
            "{\"type\":\"message_delta\",\"delta\":{\"stop_reason\":\"tool_use\",\"stop_sequence\":null},"
                + "\"usage\":{\"input_tokens\":7,\"output_tokens\":5,\"cost_msat\":12000}}");
    assertThat(whole(new MessagesWriter("msg_1", "m", 4)).path("content").toString())
        .isEqualTo(
            "[{\"type\":\"text\",\"text\":\"Let me see\"},"
                + "{\"type\":\"tool_use\",\"id\":\"c1\",\"name\":\"now\",\"input\":{}}]");
  }
}
