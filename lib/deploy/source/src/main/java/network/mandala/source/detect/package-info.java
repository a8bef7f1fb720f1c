/**
 * The stage that says what the files of a source show. This package has its input, its result
 * ({@code Facts}) and what its rules share, also with later stages.
 *
 * <p>A rule sees a {@code Source}, which has files and an edition of the rules. The rules of a
 * language also get the {@code PlanRequest} for the build and the start. The readers of Compose and
 * Render files get a {@code ReaderInput}, with what a person has stated and the {@code Constraints}
 * of a deployed application.
 */
package network.mandala.source.detect;
