package network.mandala.crds.agent;

import network.mandala.crds.metadata.ResourceAnnotations;

/** Released names of some {@link ResourceAnnotations}, which new code uses instead. */
public final class AgentAnnotations {

  @Deprecated public static final String PUSHED_BY = ResourceAnnotations.PUSHED_BY;
  @Deprecated public static final String PUSHED_GENERATION = ResourceAnnotations.PUSHED_GENERATION;
  @Deprecated public static final String SOURCE_PUSHED_BY = ResourceAnnotations.SOURCE_PUSHED_BY;
  @Deprecated public static final String DEPLOYMENT = ResourceAnnotations.DEPLOYMENT;
  @Deprecated public static final String DEPLOYMENT_SOURCE = ResourceAnnotations.DEPLOYMENT_SOURCE;
  @Deprecated public static final String WITHOUT_COMPILERS = ResourceAnnotations.WITHOUT_COMPILERS;
  @Deprecated public static final String PLAN = ResourceAnnotations.PLAN;
  @Deprecated public static final String PULL_REQUEST = ResourceAnnotations.PULL_REQUEST_PREFIX;
  @Deprecated public static final String PULL_REQUESTS_OF = ResourceAnnotations.PULL_REQUESTS_OF;
  @Deprecated public static final String APPLICATION = ResourceAnnotations.APPLICATION;

  private AgentAnnotations() {}
}
