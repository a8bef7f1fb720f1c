package network.mandala.market.policy;

import java.util.List;
import java.util.Map;
import network.mandala.scheduler.job.RunnerCandidate;

/**
 * What the policy knows about the cluster.
 *
 * @param runners those of the shared projects and of the projects that pay
 * @param balances spendable satoshis by project; only of those that admit jobs now
 */
public record Observed(
    List<RunnerCandidate> runners, Map<String, Long> balances, List<StoredJob> jobs) {}
