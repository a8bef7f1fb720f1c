/**
 * The Jobs that build images from source and download models. They run in the tenant's namespaces,
 * under quota and without API access. This package does no I/O; controllers apply its objects.
 *
 * <p>{@code BuildInput} is everything that an image depends on. Its key names the Job, the tag and
 * the credential, so the same input is never built twice. {@code BuildJob} and {@code
 * BuildGrantSecret} are the desired objects, and {@code BuildState} reads their progress. {@code
 * PodlessBuild} describes a build that may need no Job.
 */
package network.mandala.operator.build;
