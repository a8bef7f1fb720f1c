/**
 * Decides what a push, a commit or a setting makes of an Agent's spec.
 *
 * <p>{@link FieldOrigins} says who gave each field. {@link MarkReader} derives it from the Agent's
 * marks, which are some annotations and the managedFields, and {@link MarkWriter} spells those
 * annotations. {@link DesiredAgent} decides the next spec. {@link DeployedAgent#of} turns the
 * origins into its input for a push, and {@link PlannedFields} does so for a commit.
 */
@NullMarked
package network.mandala.agent.spec;

import org.jspecify.annotations.NullMarked;
