package network.mandala.source.override;

import network.mandala.source.detect.ChoiceMark;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ReaderInput;

/**
 * Decides on the guesses that could change what a deployed application runs. A rule states its
 * guess here, and follows it only if that is allowed. Before anything is deployed, every guess is.
 */
public interface Compatibility {
  ReaderInput.Pinned pinned();

  /** An example file expects this database. */
  boolean allowsDatabase(Engine engine);

  /** The person gives an address that seems to replace this database. */
  boolean allowsLeavingOut(Engine engine);

  /** An example file has the address of a database in this variable. */
  boolean allowsAddress(String agent, Engine engine, String name);

  /** An example file has the only variable that leads to a database of another file. */
  boolean allowsOnlyAddress(String agent, Engine engine, String name);

  /** An example file expects a key that can be generated. */
  boolean allowsKey(String name);

  /** A document gives the program's container this key. */
  boolean allowsKeyOfDocument(String name);

  /** Another Dockerfile, or the published image, could make this Agent's image. */
  boolean allowsChoice(ChoiceMark mark, String agent);

  /** Whether the published image stays, even if the source can be built. */
  boolean requiresPublishedImage(String agent);

  /** Refuses facts that leave a recorded choice, unless the person has made another. */
  void requireSameChoices(Facts facts);
}
