package network.mandala.operator.agent.decide.observed;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import network.mandala.accounting.price.PriceList;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;

/** The part of {@link Observed} on which fetches, their plans and previews depend. */
public record ObservedGit(
    Agent agent,
    AgentSettings settings,
    ProjectGate project,
    List<Job> jobs,
    List<Pod> pods,
    List<Secret> secrets,
    ObservedQuota quota,
    List<Agent> children,
    PlanAnswer storedPlan,
    PriceList prices,
    Problem misread)
    implements ObservedJobs {}
