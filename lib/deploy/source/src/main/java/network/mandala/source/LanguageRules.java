package network.mandala.source;

import network.mandala.plan.BuildPlan;
import network.mandala.plan.PlanRequest;

/** What is known of the programs of one language, or of a family of them. */
public interface LanguageRules {

  /** Whether the folder has a program of the language at its top. */
  boolean recognize(SourceFiles files);

  /**
   * The plan of a folder.
   *
   * @param request has the command when a person, a Procfile or the file of another host names one:
   *     then there is nothing to find out about the start
   * @throws PlanRefused when it cannot run as it is
   */
  BuildPlan plan(SourceFiles files, PlanRequest request);
}
