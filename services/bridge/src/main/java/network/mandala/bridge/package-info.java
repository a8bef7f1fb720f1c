/**
 * The bridge: a signed REST API that turns calls, payments and uploads into custom resources. This
 * package holds the wiring and the route table of /api/v1.
 *
 * <p>To follow a signed call that creates a Project, read:
 *
 * <ol>
 *   <li>{@code route.RequestPipeline}: the order of all checks
 *   <li>{@code auth.Authenticator}: verifies the request, rejects replays, signs the reply
 *   <li>{@code session.Sessions}: validates the caller's session
 *   <li>{@code ApiV1Routes}: the handler and the role for each path
 *   <li>{@code project.ProjectAccess}: checks registration and role
 *   <li>{@code project.ProjectEndpoints}: parses the body and builds the reply
 *   <li>{@code project.ProjectCreation}: builds the Project
 *   <li>{@code project.ProjectStore}: writes it to the API server
 * </ol>
 *
 * <p>These call on the HTTP server, path matching, rate limits, the audit log and the project
 * quota, each of which can be read alone. For /v2, steps 4 to 6 are {@code v2.V2Routes} and {@code
 * v2.ProjectResource}.
 */
package network.mandala.bridge;
