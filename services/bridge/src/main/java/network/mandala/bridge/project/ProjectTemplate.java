package network.mandala.bridge.project;

import java.util.Map;
import network.mandala.crds.format.Formats;
import network.mandala.crds.project.Funding;
import network.mandala.crds.project.Isolation;
import network.mandala.crds.project.Quota;
import network.mandala.runtime.config.ConfigReader;

/**
 * What the provider gives to the projects that tenants create.
 *
 * @param depositSatoshis the balance that starts one
 */
public record ProjectTemplate(
    Quota quota, Isolation isolation, Funding funding, long depositSatoshis) {
  static ProjectTemplate read(ConfigReader in) {
    var standard = Quota.standard();
    var runtimeClass =
        in.text("project.template.runtimeClassName", "", "RuntimeClass of new projects");
    var reclaimAfter =
        in.text(
            "project.template.reclaimAfter",
            "",
            "suspension time after which a new project's volumes are deleted; unset for never");
    in.require(
        reclaimAfter.isEmpty() || reclaimAfter.matches(Formats.DURATION),
        "project.template.reclaimAfter: must be a duration such as 30d");
    return new ProjectTemplate(
        new Quota(
            in.quantity("project.template.quota.cpu", standard.cpu(), "CPU quota of new projects"),
            in.quantity(
                "project.template.quota.memory", standard.memory(), "memory quota of new projects"),
            in.quantity(
                "project.template.quota.storage",
                standard.storage(),
                "storage quota of new projects"),
            null,
            in.intBetween(
                "project.template.quota.pods",
                0,
                10_000,
                standard.pods(),
                "pod quota of new projects")),
        new Isolation(
            null,
            runtimeClass.isEmpty() ? null : runtimeClass,
            null,
            in.map(
                "project.template.nodeSelector",
                Map.of(),
                "labels of the nodes that new projects run on"),
            null),
        new Funding(null, reclaimAfter.isEmpty() ? null : reclaimAfter, null, null),
        in.longBetween(
            "project.template.depositSatoshis",
            0,
            1L << 50,
            0,
            "balance that a new project needs before it gets a namespace"));
  }
}
