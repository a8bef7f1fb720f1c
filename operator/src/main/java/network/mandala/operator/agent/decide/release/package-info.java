/**
 * Releases: which one the spec asks for, which image it runs, and how far its rollout is.
 *
 * <p>A release is an image with a configuration. It is stored in an immutable ControllerRevision
 * and Secret, so its pods can be recreated after the spec has changed.
 */
package network.mandala.operator.agent.decide.release;
