package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import network.mandala.bridge.exec.CommandId;
import network.mandala.bridge.exec.Commands;
import network.mandala.bridge.exec.ExecInput;
import network.mandala.bridge.exec.ExecOwner;
import network.mandala.bridge.exec.ReplicaForwarder;
import network.mandala.bridge.exec.RunningCommand;
import network.mandala.bridge.exec.TooManyCommands;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.tenant.ActorCheck;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Project;
import network.mandala.http.Json;
import network.mandala.http.sse.SseWriter;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.JsonBody;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.service.exec.PodCommand;

/** Runs commands in the pods of agents. */
public final class ExecResource {
  private final ProjectStore projects;
  private final Tenants tenants;
  private final Commands commands;
  private final ActorCheck actors;
  private final ReplicaForwarder replicas;
  private final SignedTokens signedTokens;
  private final int mostBytes;
  private final SecureRandom random = new SecureRandom();

  /**
   * @param mostBytes of an input that another replica passes on
   */
  public ExecResource(
      ProjectStore projects,
      Tenants tenants,
      Commands commands,
      ActorCheck actors,
      ReplicaForwarder replicas,
      SignedTokens signedTokens,
      int mostBytes) {
    this.projects = projects;
    this.tenants = tenants;
    this.commands = commands;
    this.actors = actors;
    this.replicas = replicas;
    this.signedTokens = signedTokens;
    this.mostBytes = mostBytes;
  }

  record Command(
      @JsonPropertyDescription("Command ID. Keep it secret: it grants access to the output.")
          String id,
      @JsonPropertyDescription("The pod it runs in.") String pod,
      @JsonPropertyDescription("Relative URL of the output stream.") String eventsUrl) {}

  record InputTaken(@JsonPropertyDescription("If false, send the input again.") boolean taken) {}

  @Route(value = "POST /v2/projects/:id/agents/:agent/exec", like = "one-off.hold")
  @Route.Doc(
      "Run a command in a pod of an agent. Owners and admins only. Uses the agent's files, variables and working directory. Read output and exit code at `eventsUrl`. The command ends when the reader disconnects or the provider's timeout passes.")
  @Route.Success(status = 201, text = "Started.")
  @Route.Refuses(status = 429, when = "Too many running commands.")
  Command startCommand(Call call, Project project, Fields<ExecFields.NewCommand> body) {
    var wanted = ExecFields.wanted(body);
    var agent = NamedAgent.get(projects, call, project);
    var pod =
        tenants
            .service(call.actor(), project)
            .findPod(project.getMetadata().getName(), agent.getMetadata().getName(), wanted.pod());
    var owner =
        new ExecOwner(project.getMetadata().getName(), agent.getMetadata().getName(), call.actor());
    var id = CommandId.make(signedTokens, random, replicas.own(), owner);
    var command = new PodCommand(pod, wanted.command(), wanted.terminal() != null);
    var role = Catalog.get("one-off.hold").operation().role();
    start(id, owner, command, wanted.firstInput(), actors.stillAllows(call, project, role));
    var events = target(owner.project(), owner.agent(), id.text(), "events");
    return new Command(id.text(), pod.getMetadata().getName(), events);
  }

  private void start(
      CommandId id,
      ExecOwner owner,
      PodCommand command,
      ExecInput input,
      BooleanSupplier isAllowed) {
    try {
      commands.start(id.text(), owner, command, input, isAllowed);
    } catch (TooManyCommands e) {
      throw Problem.of(ProblemType.TOO_MANY_REQUESTS, e.getMessage());
    } catch (InterruptedException e) {
      throw ending();
    }
  }

  /** Starting a command is audited; its input is not. */
  @Route(
      value = "POST /v2/projects/:id/agents/:agent/exec/:command/input",
      like = "one-off.hold",
      reads = true)
  @Route.Doc(
      "Send input to a command. Only for the user who started it. Wait for each reply before sending more.")
  @Route.Success(body = InputTaken.class)
  Reply giveInput(Call call, ExecFields.CommandInput input) {
    var id =
        id(call.variables())
            .filter(known -> known.identity().equals(call.actor()))
            .orElseThrow(ExecResource::gone);
    return id.replica().equals(replicas.own())
        ? given(id, input)
        : replicas.input(
            id,
            target(call.variable("id"), call.variable("agent"), id.text(), "passed-input"),
            Json.bytes(call.body()));
  }

  @Route(value = "POST /v2/projects/:id/agents/:agent/exec/:command/passed-input", open = true)
  @Route.Doc(
      "Forward input between replicas. Internal: requires a token that only bridge replicas can sign.")
  @Route.RawBody(ExecFields.CommandInput.class)
  @Route.Success(body = InputTaken.class)
  Reply passInput(IncomingRequest request, Map<String, String> variables) {
    var body = request.body().bytes(mostBytes);
    var id = id(variables).orElseThrow(ExecResource::gone);
    if (!replicas.isVerified(id.text(), request.header(ReplicaForwarder.MAC).orElse(""), body)) {
      throw Problem.forbidden(
          "This route is only for bridge replicas; send signed input to /input");
    }
    return given(
        id, new Fields<>(ExecFields.CommandInput.class, () -> JsonBody.parseObject(body)).read());
  }

  private Reply given(CommandId id, ExecFields.CommandInput input) {
    var command = commands.find(id.text()).orElseThrow(ExecResource::gone);
    try {
      return Reply.ok(new InputTaken(command.give(input.toInput())));
    } catch (InterruptedException e) {
      throw ending();
    }
  }

  @Route(value = "GET /v2/projects/:id/agents/:agent/exec/:command/events", open = true)
  @Route.Doc("Stream a command's output. One reader only. The command's ID grants access.")
  @Route.Success(
      text =
          "Events `output` and `errors` (data: data, in Base64), then `end` (data: exitCode, and message if it was aborted).",
      media = "text/event-stream")
  Reply streamCommand(
      IncomingRequest request, Map<String, String> variables, Parameters.None query) {
    var id = id(variables).orElseThrow(ExecResource::gone);
    if (!id.replica().equals(replicas.own())) {
      return Reply.events(
          out -> ReplicaForwarder.copy(replicas.events(id.replica(), request.path()), out));
    }
    var command = commands.find(id.text()).orElseThrow(ExecResource::gone);
    if (!command.isFirstListener()) {
      throw Problem.conflict("Another client is already reading this command's output");
    }
    return Reply.events(out -> publish(id, command, new ExecEvents(new SseWriter(out))));
  }

  private void publish(CommandId id, RunningCommand command, ExecEvents events) throws IOException {
    events.end(commands.publish(id.text(), command, events));
  }

  private Optional<CommandId> id(Map<String, String> variables) {
    return CommandId.parse(
        signedTokens, variables.get("id"), variables.get("agent"), variables.get("command"));
  }

  private static String target(String project, String agent, String id, String what) {
    return "/v2/projects/%s/agents/%s/exec/%s/%s".formatted(project, agent, id, what);
  }

  private static Refusal gone() {
    return Problem.notFound("No such command is running: it has ended, or belongs to another user");
  }

  private static Refusal ending() {
    Thread.currentThread().interrupt();
    return Problem.of(ProblemType.UNAVAILABLE, "The bridge is shutting down; try again");
  }
}
