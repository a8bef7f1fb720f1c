package network.mandala.source.detect.node;

import java.util.List;
import network.mandala.plan.Found;

/**
 * What starts a program.
 *
 * @param forDevelopers whether its script restarts it when a file changes, which is left out here
 * @param build commands that its script runs before, and that are done once, when it is built
 */
record Start(boolean forDevelopers, List<String> build, Found<String> command) {
  Start(Found<String> command) {
    this(false, List.of(), command);
  }
}
