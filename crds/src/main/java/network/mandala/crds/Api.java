package network.mandala.crds;

import network.mandala.crds.metadata.ResourceAnnotations;

/** The names that all kinds share. */
public final class Api {
  public static final String GROUP = "mandala.network";
  public static final String VERSION = "v1alpha1";
  public static final String CATEGORY = "mandala";

  @Deprecated public static final String ADMISSION_ANNOTATION = ResourceAnnotations.ADMISSION;

  public static final String ADMISSION_WARN = "warn";

  private Api() {}
}
