package network.mandala.gateway.openai;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mandala.inference.client.Completion;
import network.mandala.inference.client.CompletionRequest;
import network.mandala.inference.client.ModelBackend;
import network.mandala.inference.client.ModelFacts;
import network.mandala.inference.client.RunnerFailed;
import org.junit.jupiter.api.Test;

class VectorsTest {
  /** Makes of the text 7 the vector [7], and leaves out as many as it is told. */
  private record Counter(List<Integer> calls, int missing) implements ModelBackend {
    @Override
    public JsonNode ask(String path, JsonNode body) {
      calls.add(body.path("input").size());
      var answer = JsonNodeFactory.instance.objectNode();
      var data = answer.putArray("data");
      body.path("input")
          .valueStream()
          .skip(missing)
          .forEach(text -> data.addObject().putArray("embedding").add(text.asInt()));
      answer.putObject("usage").put("prompt_tokens", data.size());
      return answer;
    }

    @Override
    public List<ModelFacts> models() {
      return List.of();
    }

    @Override
    public Completion infer(CompletionRequest job) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isHealthy() {
      return true;
    }
  }

  @Test
  void manyTextsGoToARunnerInPortionsThatItTakes() {
    var runner = new Counter(new ArrayList<>(), 0);

    var vectors = Vectors.ask(runner, call(600));

    assertThat(runner.calls()).containsExactly(256, 256, 88);
    assertThat(vectors.tokens()).isEqualTo(600);
    assertThat(vectors.data())
        .extracting(item -> item.at("/embedding/0").asInt())
        .isEqualTo(IntStream.range(0, 600).boxed().toList());
  }

  @Test
  void anAnswerWithoutAVectorForEachTextIsNone() {
    assertThatThrownBy(() -> Vectors.ask(new Counter(new ArrayList<>(), 1), call(3)))
        .isInstanceOf(RunnerFailed.class)
        .hasMessageContaining("a vector for each text");
  }

  private static ModelCall call(int texts) {
    var input =
        IntStream.range(0, texts).mapToObj("\"%d\""::formatted).collect(Collectors.joining(","));
    return CallReader.parse(
        Endpoint.EMBEDDINGS, "{\"model\":\"m\",\"input\":[%s]}".formatted(input));
  }
}
