package network.mandala.prometheus;

import java.time.Instant;

/** An instant query that returns a vector or a matrix, evaluated at {@code at}. */
public record PromQuery(String promql, Instant at, SampleRules rules) {}
