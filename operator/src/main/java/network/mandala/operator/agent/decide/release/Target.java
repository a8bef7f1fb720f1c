package network.mandala.operator.agent.decide.release;

/**
 * A release that can be run.
 *
 * @param source the artifact that the image was built from; empty: the image was given
 * @param buildKey the key of that build; empty: the image was given
 */
public record Target(String id, ReleaseContent content, String source, String buildKey) {

  /** The release label of the agent's pods. Releases that differ only in the frontend share it. */
  public String podsId() {
    return content.hasFrontend() ? content.withoutFrontend().id() : id;
  }
}
