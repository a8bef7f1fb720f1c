package network.mandala.market.job;

import io.micrometer.core.instrument.MeterRegistry;
import network.mandala.network.job.Job;

/** Counts finished jobs and their charges. Thread-safe. */
record JobMetrics(MeterRegistry registry) {

  void finished(Job job) {
    var terms = job.terms().word();
    registry
        .counter("mandala.market.jobs.finished", "terms", terms, "state", job.state().word())
        .increment();
    if (job.usage() != null) {
      registry
          .counter("mandala.market.charged.satoshis", "terms", terms)
          .increment(job.usage().satoshis());
    }
  }
}
