package network.mandala.source.detect;

import java.util.List;
import java.util.function.Predicate;
import network.mandala.plan.PlanRequest;
import network.mandala.source.SourceFiles;

/**
 * A source with the few further facts that change what a Compose or Render file means, so that no
 * later stage could apply them.
 *
 * @param given the variables that are filled into the file
 * @param namedFiles the files that the person has chosen; empty if the reader chooses
 * @param namedDockerfile builds the services that have this source's image; null if the reader
 *     chooses
 * @param namedMain the service that has to get a URL; empty if the reader chooses
 * @param request tells whether the folder has a program, and whether a Dockerfile may build it
 * @param hasNamedBuild whether the person has said how that service is built
 */
public record ReaderInput(
    SourceFiles files,
    String folder,
    String name,
    int edition,
    Searches searches,
    GivenVariables given,
    List<String> namedFiles,
    String namedDockerfile,
    String namedMain,
    PlanRequest request,
    Predicate<String> hasNamedBuild,
    Pinned pinned)
    implements Source {

  /**
   * What an earlier push has settled about the file and its main service.
   *
   * @param mainService as its file calls it; null if no file has named one
   * @param isDeployed whether that service, or else the folder's program, runs and has to stay the
   *     main one
   * @param allowsOtherFile whether another file may take the place of a Compose file for developers
   */
  public record Pinned(String mainService, boolean isDeployed, boolean allowsOtherFile) {
    /** False if it has served without a Compose file, so that a guess would change what runs. */
    public boolean followsCompose() {
      return !isDeployed || mainService != null;
    }
  }

  public boolean hasProgram() {
    return searches.hasProgram(this, request);
  }
}
