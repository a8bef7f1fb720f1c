package network.mandala.peer.job;

import static network.mandala.peer.job.SomeJobs.key;
import static network.mandala.peer.job.SomeJobs.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mandala.http.Json;
import network.mandala.inference.client.RunnerApiKey;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobState;
import network.mandala.network.message.Receipt;
import network.mandala.peer.job.JobStatistics.Counter;
import network.mandala.peer.load.LoadReading;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a stand-in for llama-server whose every token the test sends, and a clock that it sets. */
class LocalExecutorIT {
  private record Call(String prompt, int maxTokens, HttpExchange exchange) {
    Call send(String json) throws IOException {
      exchange.getResponseBody().write(("data: " + json + "\n\n").getBytes(StandardCharsets.UTF_8));
      exchange.getResponseBody().flush();
      return this;
    }

    Call token(String text) throws IOException {
      return send("{\"content\":\"" + text + "\"}");
    }

    void end(int tokens) throws IOException {
      send("{\"stop\":true,\"tokens_evaluated\":7,\"tokens_predicted\":" + tokens + "}")
          .exchange
          .close();
    }
  }

  private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private volatile LoadReading load = SomeJobs.IDLE;
  private HttpServer llama;
  private LocalExecutor executor;

  @BeforeEach
  void start() throws IOException {
    llama = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    llama.createContext(
        "/completion",
        exchange -> {
          var body = Json.PLAIN.readTree(exchange.getRequestBody());
          exchange.sendResponseHeaders(200, 0);
          calls.add(
              new Call(body.path("prompt").asText(), body.path("n_predict").asInt(), exchange));
        });
    llama.start();
    executor = executor(JobPolicy.Order.PAYERS_TAKE_TURNS);
  }

  private LocalExecutor executor(JobPolicy.Order order) {
    var model =
        new ServedModel(
            "tiny",
            256,
            URI.create("http://127.0.0.1:" + llama.getAddress().getPort()),
            RunnerApiKey.NONE,
            List.of());
    InstantSource time = () -> now;
    return new LocalExecutor(
        SomeJobs.policy(order),
        () -> Optional.of(model),
        () -> load,
        errors::add,
        time.withZone(ZoneOffset.UTC));
  }

  @AfterEach
  void stop() {
    executor.close();
    llama.stop(0);
  }

  @Test
  void aJobRunsOnceShowsItsOutputMeanwhileAndCostsWhatItUsed() throws Exception {
    executor.submit(request("a1"), "hello");
    var call = nextCall().token("one");
    await(() -> executor.output(key("a1"), 0, 100).text().equals("one"));
    assertThat(executor.submit(request("a1"), "hello").state()).isEqualTo(JobState.RUNNING);
    now = now.plusSeconds(2);
    call.token(" two").end(3);

    var usage = awaitState("a1", JobState.COMPLETED).usage();

    assertThat(usage.outputsHash()).isEqualTo(Receipt.hashOf("one two"));
    assertThat(List.of(usage.inputTokens(), usage.outputTokens(), usage.satoshis()))
        .containsExactly(7L, 3L, 5L);
    assertThat(executor.statistics().count(Counter.JOBS_SUBMITTED)).isOne();
    assertThat(executor.statistics().count(Counter.TOTAL_TOKENS_PROCESSED)).isEqualTo(10);
    assertThat(executor.statistics().processingMillisAtPercentile(99)).isEqualTo(2000);
  }

  @ParameterizedTest
  @CsvSource({"PAYERS_TAKE_TURNS, a1 b1 a2 a3", "ARRIVAL, a1 a2 a3 b1"})
  void theOrderOfJobsIsTheConfiguredOne(JobPolicy.Order order, String expected) throws Exception {
    executor.close();
    executor = executor(order);
    executor.submit(request("c1"), "c1");
    var call = nextCall();
    for (var id : List.of("a1", "a2", "a3", "b1")) {
      executor.submit(request(id), id);
    }
    assertThat(executor.capacity().accepting()).isFalse();
    assertThatThrownBy(() -> executor.submit(request("d1"), "d1"))
        .hasMessageStartingWith("Job queue is full");

    for (var id : expected.split(" ", -1)) {
      call.end(1);
      call = nextCall();
      assertThat(call.prompt()).isEqualTo(id);
    }
  }

  @Test
  void aThrottledJobIsOvertakenUntilItsDelayHasPassed() throws Exception {
    load = new LoadReading(10L << 30, 9L << 30, 99);
    executor.submit(request("a1"), "a1");
    load = SomeJobs.IDLE;
    now = now.plusMillis(999);
    executor.tick();
    executor.submit(request("a2"), "a2");
    var first = nextCall();
    first.end(1);

    now = now.plusMillis(1);
    executor.tick();

    assertThat(List.of(first.prompt(), nextCall().prompt())).containsExactly("a2", "a1");
    assertThat(executor.statistics().count(Counter.TOTAL_THROTTLE_DELAY_MS)).isEqualTo(1000);
  }

  @Test
  void cancelEndsARunningAndAWaitingJobAndFreesTheModel() throws Exception {
    executor.submit(request("a1"), "a1");
    nextCall().token("one");
    await(() -> !executor.output(key("a1"), 0, 100).text().isEmpty());
    executor.submit(request("a2"), "a2");
    executor.submit(request("a3"), "a3");

    assertThat(executor.cancel(key("a2"))).isTrue();
    assertThat(executor.cancel(key("a1"))).isTrue();

    assertThat(awaitState("a1", JobState.CANCELLED).usage().outputTokens()).isOne();
    assertThat(awaitState("a2", JobState.CANCELLED).usage()).isNull();
    assertThat(nextCall().prompt()).isEqualTo("a3");
    assertThat(executor.cancel(key("a1"))).isFalse();
  }

  @Test
  void aJobTimesOutInTheModelOrAsAWhole() throws Exception {
    executor.submit(request("a1"), "a1");
    nextCall();
    executor.submit(request("a2"), "a2");
    executor.submit(request("a3"), "a3");

    now = now.plusSeconds(30);
    executor.tick();
    assertThat(awaitState("a1", JobState.TIMEOUT).error())
        .contains("The model did not finish within 30 seconds");
    nextCall();
    now = now.plusSeconds(270);
    executor.tick();

    assertThat(awaitState("a3", JobState.TIMEOUT).error())
        .contains("The job did not finish within 300 seconds");
    assertThat(errors).isEmpty();
  }

  @Test
  void aJobThatWaitsLongIsCountedAsStarvingUntilItStarts() throws Exception {
    load = new LoadReading(10L << 30, 9L << 30, 99);
    executor.submit(request("a1"), "a1");
    now = now.plusSeconds(30);
    assertThat(executor.queueStatus()).isEqualTo(new QueueStatus(1, 0, 1, Duration.ofSeconds(30)));

    executor.tick();
    nextCall();

    assertThat(executor.queueStatus()).isEqualTo(new QueueStatus(0, 1, 0, Duration.ZERO));
    assertThat(executor.statistics().count(Counter.STARVATION_PREVENTIONS)).isOne();
  }

  @Test
  void whenMemoryIsShortOldJobsAreForgottenOnceTheirReceiptsAreOut() throws Exception {
    for (var id : List.of("a1", "a2", "a3")) {
      now = now.plus(Duration.ofMinutes(16));
      executor.submit(request(id), id);
      nextCall().token("one").end(1);
      awaitState(id, JobState.COMPLETED);
    }
    executor.markPublished(key("a2"));
    executor.markPublished(key("a3"));
    executor.tick();
    assertThat(executor.jobs()).hasSize(3);

    load = new LoadReading(10L << 30, 1L << 30, 0);
    executor.tick();
    executor.tick();

    assertThat(executor.jobs()).map(job -> job.key().jobId()).containsExactly("a1", "a3");
    assertThat(executor.statistics().count(Counter.MEMORY_CLEANUPS)).isOne();
  }

  @Test
  void afterACrashOfTheModelTheOutputIsContinued() throws Exception {
    executor.submit(request("a1"), "hello");
    nextCall().token(" one").exchange().close();

    await(
        () -> {
          now = now.plusMillis(100);
          return !calls.isEmpty();
        });
    var second = nextCall();
    second.token(" two").end(1);

    assertThat(second.prompt()).isEqualTo("hello one");
    assertThat(second.maxTokens()).isEqualTo(9);
    assertThat(awaitState("a1", JobState.COMPLETED).usage().outputTokens()).isEqualTo(2);
    assertThat(executor.output(key("a1"), 0, 100).text()).isEqualTo(" one two");
  }

  @Test
  void aDrainFailsWaitingJobsAndLetsTheRunningOneFinish() throws Exception {
    executor.submit(request("a1"), "a1");
    var call = nextCall();
    executor.submit(request("a2"), "a2");

    executor.drain();
    call.end(1);

    awaitState("a1", JobState.COMPLETED);
    assertThat(awaitState("a2", JobState.FAILED).error()).contains("shut down");
    assertThatThrownBy(() -> executor.quote(request("a3")))
        .isInstanceOf(JobRefused.class)
        .hasMessageContaining("shutting down");
  }

  private Call nextCall() throws InterruptedException {
    var call = calls.poll(1, TimeUnit.MINUTES);
    assertThat(call).as("the next call of the model").isNotNull();
    return call;
  }

  private Job awaitState(String id, JobState state) {
    await(() -> executor.find(key(id)).orElseThrow().state() == state);
    return executor.find(key(id)).orElseThrow();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await()
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofMinutes(1))
        .until(condition);
  }
}
