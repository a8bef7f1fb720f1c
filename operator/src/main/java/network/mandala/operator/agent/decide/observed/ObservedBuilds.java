package network.mandala.operator.agent.decide.observed;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.project.ProjectGate;

/** The part of {@link Observed} on which builds depend. */
public record ObservedBuilds(
    Agent agent,
    AgentSettings settings,
    ProjectGate project,
    List<Job> jobs,
    List<Pod> pods,
    List<Secret> secrets,
    ObservedQuota quota,
    List<Job> buildQueue)
    implements ObservedJobs {}
