package network.mandala.tenant.service.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import network.mandala.manifest.Dependencies;
import network.mandala.manifest.Manifest;
import network.mandala.registry.artifact.Folders;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ProgramChoice;

/**
 * What is pushed: a person's folder, or one that is made for this push.
 *
 * @param temporary whether it is deleted afterwards
 */
public record PushSource(SourceFolder folder, boolean temporary) implements AutoCloseable {
  /**
   * OpenClaw and AGIdentity are completed: the program alone gets the manifest of its type, and a
   * manifest alone gets the program of its template.
   */
  public static PushSource of(SourceFolder given, ProgramChoice program) {
    var manifest = given.manifest();
    if (manifest.isEmpty()) {
      return new PushSource(
          type(given, program).map(type -> typed(given, type)).orElse(given), false);
    }
    return template(given, manifest.get())
        .map(template -> made(template.contents(), given.manifestJson().orElseThrow()))
        .orElseGet(() -> new PushSource(given, false));
  }

  /** Nothing but a manifest. */
  public static PushSource of(ObjectNode manifest) {
    return made(Map.of(), manifest.toString().getBytes(UTF_8));
  }

  /** The least that a manifest says of one agent. */
  static ObjectNode manifest(String name) {
    return JsonNodeFactory.instance.objectNode().put("schema", "mandala-agent").put("name", name);
  }

  /** A Dockerfile wins, but for AGIdentity's own, which cannot install its packages. */
  private static Optional<String> type(SourceFolder given, ProgramChoice program) {
    if (program.builder() != null
        || program.directory() != null
        || (program.runtime() != null && !program.runtime().equals("node"))) {
      return Optional.empty();
    }
    return Dependencies.agentType(given)
        .filter(type -> type.equals("agidentity") || !given.hasFile("Dockerfile"));
  }

  private static SourceFolder typed(SourceFolder given, String type) {
    var manifest = manifest(AgentName.ofFolder(given.folder()).orElse(type));
    manifest.putObject("agent").put("type", type);
    return given.implying(manifest.toString());
  }

  private static Optional<Template> template(SourceFolder given, Manifest manifest) {
    var service = manifest.services().getFirst();
    if (manifest.services().size() > 1
        || !service.isBuilt()
        || !(service.fields().get("type") instanceof String type)) {
      return Optional.empty();
    }
    try (var files = Files.list(given.folder())) {
      boolean hasNoProgram =
          files
              .map(file -> file.getFileName().toString())
              .allMatch(
                  name ->
                      name.equals(Manifest.FILE)
                          || name.startsWith(".")
                          || name.startsWith("README")
                          || given.without().contains(name));
      return hasNoProgram ? Template.parse(type) : Optional.empty();
    } catch (IOException e) {
      throw new TenantError(
          ErrorCode.INVALID, "cannot read " + given.folder() + ": " + e.getMessage(), e);
    }
  }

  private static PushSource made(Map<String, String> files, byte[] manifest) {
    try {
      var folder = Files.createTempDirectory("mandala-push-");
      for (var file : files.entrySet()) {
        Files.writeString(folder.resolve(file.getKey()), file.getValue());
      }
      Files.write(folder.resolve(Manifest.FILE), manifest);
      return new PushSource(SourceFolder.of(folder), true);
    } catch (IOException e) {
      throw new TenantError(
          ErrorCode.INVALID, "cannot write a temporary folder: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    if (!temporary) {
      return;
    }
    try {
      Folders.delete(folder.folder());
    } catch (IOException e) {
      throw new TenantError(
          ErrorCode.INVALID, "cannot delete " + folder.folder() + ": " + e.getMessage(), e);
    }
  }
}
