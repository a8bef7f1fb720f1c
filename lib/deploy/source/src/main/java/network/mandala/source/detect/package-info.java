/**
 * The first stage, which says what the files of a source show. This package has its input, its
 * result ({@code Facts}) and what all its rules share.
 *
 * <p>A rule sees a {@code Source}, which has files and an edition of the rules. Only the readers of
 * Compose and Render files get more, as a {@code ReaderInput}.
 */
package network.mandala.source.detect;
