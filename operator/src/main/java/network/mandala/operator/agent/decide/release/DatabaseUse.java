package network.mandala.operator.agent.decide.release;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Arrays;
import java.util.List;
import network.mandala.crds.agent.DatabaseAnnotations;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.observed.ObservedAgent;
import network.mandala.operator.agent.decide.observed.ObservedJobs;
import network.mandala.operator.database.DatabaseCredentials;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.database.DatabaseEnvironment;
import network.mandala.operator.database.DatabaseInput;

/**
 * A database that a release uses.
 *
 * @param engine postgres, mysql, mongo or redis
 * @param rotation empty, but in releases from before {@link PodCredentials}
 * @param variables names of the environment variables that come from its Secret
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DatabaseUse(String engine, String rotation, List<String> variables) {
  public DatabaseUse {
    rotation = rotation == null ? "" : rotation;
    variables = variables == null ? List.of() : List.copyOf(variables);
  }

  /** That of its server, its Secret and its volume. */
  public String name(String agent) {
    return DatabaseInput.name(agent, DatabaseEngine.parse(engine).orElseThrow());
  }

  /** The databases of the current spec. */
  static List<DatabaseUse> of(Observed observed) {
    return Arrays.stream(DatabaseEngine.values())
        .filter(engine -> engine.in(observed.spec().databases()).isPresent())
        .map(
            engine ->
                new DatabaseUse(
                    engine.word(),
                    null,
                    DatabaseEnvironment.names(engine).stream()
                        .filter(name -> !EnvironmentSecret.gives(observed.spec(), name))
                        .toList()))
        .toList();
  }

  /** The rotation of the live Secret, or the requested one if there is no Secret. */
  public static String currentRotation(ObservedJobs observed, DatabaseEngine engine) {
    var name = DatabaseInput.name(observed.name(), engine);
    return observed
        .secret(name)
        .map(DatabaseCredentials::rotationOf)
        .orElseGet(() -> requestedRotation(observed, engine));
  }

  public static String requestedRotation(ObservedAgent observed, DatabaseEngine engine) {
    var annotations = observed.agent().getMetadata().getAnnotations();
    return annotations == null
        ? ""
        : annotations.getOrDefault(DatabaseAnnotations.rotate(engine.word()), "");
  }
}
