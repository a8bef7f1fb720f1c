package network.mandala.source.detect.node;

import java.util.Optional;
import network.mandala.plan.Site;

/** What there is in the end: a program or a site. */
record Outcome(Optional<Start> start, Optional<Site> site) {
  static Outcome program(Start start) {
    return new Outcome(Optional.of(start), Optional.empty());
  }

  static Outcome site(Site site) {
    return new Outcome(Optional.empty(), Optional.of(site));
  }
}
