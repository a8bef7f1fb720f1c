/**
 * The Agent controller: from an image or source code to pods, routes and a status.
 *
 * <p>{@code AgentReconciler} lets the package {@code observe} read a snapshot, {@code decide} turn
 * it into a list of actions, and {@code act} carry them out. Those packages are private to this
 * one, which also has the metrics and the log archive.
 *
 * <p>From a spec with an image to its Deployment, in {@code decide}:
 *
 * <ol>
 *   <li>{@code plan.AgentPlan} decides which release runs.
 *   <li>{@code release.DesiredRelease} finds the release that the spec asks for.
 *   <li>{@code release.ReleaseContent} takes the fields of the spec that pods are made from.
 *   <li>{@code ChildActions} orders the writes of the children, the replica count and the status.
 *   <li>{@code AgentChildren} lists the children that the plan needs.
 *   <li>{@code workload.AgentPod} builds the pod.
 *   <li>{@code workload.AgentDeployment} builds the Deployment around it.
 * </ol>
 *
 * <p>Two records carry values between them: {@code Observed}, the Agent with its live children, and
 * {@code Target}, a release's content with its ID. Environment variables, probes and image tags are
 * details with a class each: {@code ContainerEnvironment}, {@code AgentProbes} and {@code
 * ImageResolution}.
 */
package network.mandala.operator.agent;
