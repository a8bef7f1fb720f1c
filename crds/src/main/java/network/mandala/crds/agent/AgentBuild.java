package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import network.mandala.crds.format.Formats;
import network.mandala.crds.reference.SecretKey;

/** How an image is built from a source artifact. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AgentBuild(
    @Pattern(Formats.PATH_INSIDE)
        @Size(min = 1, max = 255)
        @JsonPropertyDescription("File to start, relative to directory. Detected if unset.")
        String entry,
    @Pattern(Formats.PATH_INSIDE)
        @Size(min = 1, max = 255)
        @JsonPropertyDescription("Program directory in the source. Unset: the root.")
        String directory,
    @Pattern(Formats.PATH_INSIDE)
        @Size(min = 1, max = 255)
        @JsonPropertyDescription(
            "Path relative to directory, for runtime docker. Unset: Dockerfile.")
        String dockerfile,
    @JsonPropertyDescription(
            "Secret key with an .npmrc, for runtime node. Install scripts can read it: use a"
                + " read-only token.")
        SecretKey npmrc,
    @JsonPropertyDescription("Like npmrc, but a pip.conf for runtime python.") SecretKey pipConf,
    @Pattern("^[0-9]{1,2}([.][0-9]{1,2})?$|^[0-9][.][0-9]{3}$")
        @Size(min = 1, max = 5)
        @JsonPropertyDescription("Language version, such as 3.12. Unset: the provider's default.")
        String runtimeVersion,
    @Size(max = 8192)
        @JsonPropertyDescription(
            "Shell command run after installing dependencies. Detected if unset.")
        String command,
    @Pattern(Formats.IMAGE)
        @Size(min = 1, max = 500)
        @JsonPropertyDescription(
            "Buildpacks builder image. Required by, and only for, runtime buildpacks.")
        String builder,
    @Size(max = 200)
        @JsonPropertyDescription(
            "Names in env, secretEnv or generatedSecrets that the build gets too.")
        List<@Pattern("^[A-Za-z_][A-Za-z0-9_]*$") @Size(min = 1, max = 200) String> variables,
    @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]*$")
        @Size(min = 1, max = 100)
        @JsonPropertyDescription("Stage of the Dockerfile. Unset: the last.")
        String target,
    @Size(min = 1, max = 8192)
        @JsonPropertyDescription(
            "Shell command that each pod runs before the detected start command. Not for Dockerfiles or buildpacks.")
        String beforeStart,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Packages that apt installs for the build and the program, such as ffmpeg. Only for a language's runtime.")
        List<@Pattern("^[a-z0-9][a-z0-9.+-]*[a-z0-9+]$") @Size(min = 2, max = 100) String>
            packages) {
  public AgentBuild {
    variables = variables == null ? List.of() : List.copyOf(variables);
    packages = packages == null ? List.of() : List.copyOf(packages);
  }

  /** Without packages. */
  public AgentBuild(
      String entry,
      String directory,
      String dockerfile,
      SecretKey npmrc,
      SecretKey pipConf,
      String runtimeVersion,
      String command,
      String builder,
      List<String> variables,
      String target,
      String beforeStart) {
    this(
        entry,
        directory,
        dockerfile,
        npmrc,
        pipConf,
        runtimeVersion,
        command,
        builder,
        variables,
        target,
        beforeStart,
        null);
  }

  /** Without runtimeVersion, command, builder. */
  public AgentBuild(
      String entry, String directory, String dockerfile, SecretKey npmrc, SecretKey pipConf) {
    this(entry, directory, dockerfile, npmrc, pipConf, null, null, null);
  }

  /** Without variables, target, beforeStart. */
  public AgentBuild(
      String entry,
      String directory,
      String dockerfile,
      SecretKey npmrc,
      SecretKey pipConf,
      String runtimeVersion,
      String command,
      String builder) {
    this(
        entry,
        directory,
        dockerfile,
        npmrc,
        pipConf,
        runtimeVersion,
        command,
        builder,
        null,
        null,
        null);
  }
}
