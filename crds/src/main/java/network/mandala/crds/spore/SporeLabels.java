package network.mandala.crds.spore;

import network.mandala.crds.metadata.LabelKeys;

/** Labels of what is made for a Spore, by which others find it. The operator writes them. */
public final class SporeLabels {
  @Deprecated public static final String SPORE = LabelKeys.SPORE;
  @Deprecated public static final String COLOUR = LabelKeys.COLOUR;

  /** The value of {@link LabelKeys#COMPONENT} of the pods. */
  public static final String COMPONENT_SPORE = "spore";

  private SporeLabels() {}
}
