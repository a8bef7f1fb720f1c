package network.mandala.operator.agent.decide.observed;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import java.util.List;

/**
 * The quotas of an agent's namespace, and of that where its Dockerfile is built.
 *
 * @param neighbors all managed pods in these namespaces, to explain a full quota
 */
public record ObservedQuota(List<ResourceQuota> quotas, List<Pod> neighbors) {}
