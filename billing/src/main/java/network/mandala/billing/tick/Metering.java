package network.mandala.billing.tick;

import java.util.ArrayList;
import java.util.List;
import network.mandala.accounting.usage.Meter;
import network.mandala.billing.config.BillingConfig.Disk;
import network.mandala.billing.config.BillingConfig.Sources;
import network.mandala.billing.metering.MeterConversion;
import network.mandala.crds.project.Namespaces;

/**
 * The query for one meter.
 *
 * @param source whose scrapes are trusted
 * @param measure how a series becomes quanta
 * @param selectors of the series; what they tell is added up
 * @param less the usage to take off, pod by pod, if the series are reservations; else null
 */
record Metering(
    Meter meter, Source source, MeterConversion measure, List<String> selectors, Metering less) {
  /**
   * Database servers, the only pods of StatefulSets. They reach only their own project, so the
   * other end of their traffic is charged already. The same holds for egress proxies, whose traffic
   * is that of their agent.
   */
  private static final String CHARGED_ONCE =
      "pod!~\".+-(mysql|mongo|redis|postgres)-0|.+[.]egress-.+\"";

  Metering(Meter meter, Source source, MeterConversion measure, List<String> selectors) {
    this(meter, source, measure, selectors, null);
  }

  /** All that is metered by Prometheus; tokens are not. */
  static List<Metering> all(Sources sources, String namespacePrefix, Disk disk) {
    var tenants = PromQl.startsWith("namespace", namespacePrefix, Namespaces.BUILDS_PREFIX);
    var pods = new String[] {sources.cadvisor(), sources.pods(), tenants};
    // Of the network namespace of a pod; its loopback costs nobody anything.
    var interfaces =
        new String[] {sources.cadvisor(), "pod!=\"\"", "interface!=\"lo\"", CHARGED_ONCE, tenants};
    var all = new ArrayList<Metering>();
    var cpu =
        new Metering(
            Meter.CPU,
            Source.CADVISOR,
            MeterConversion.CPU,
            List.of(PromQl.selector("container_cpu_usage_seconds_total", pods)));
    var memory =
        new Metering(
            Meter.MEMORY,
            Source.CADVISOR,
            MeterConversion.MEMORY,
            List.of(PromQl.selector("container_memory_working_set_bytes", pods)));
    all.add(cpu);
    all.add(memory);
    all.add(
        new Metering(
            Meter.NETWORK,
            Source.CADVISOR,
            MeterConversion.NETWORK,
            List.of(
                PromQl.selector("container_network_receive_bytes_total", interfaces),
                PromQl.selector("container_network_transmit_bytes_total", interfaces))));
    all.add(
        disk == Disk.USED
            ? new Metering(
                Meter.DISK,
                Source.KUBELET,
                MeterConversion.DISK,
                List.of(
                    PromQl.selector("kubelet_volume_stats_used_bytes", sources.kubelet(), tenants)))
            : new Metering(
                Meter.DISK,
                Source.OPERATOR,
                MeterConversion.DISK,
                List.of(PromQl.selector("mandala_volume_requested_bytes", sources.operator()))));
    all.add(
        new Metering(
            Meter.GPU,
            Source.OPERATOR,
            MeterConversion.UNITS,
            List.of(PromQl.selector("mandala_gpu_allocated", sources.operator()))));
    all.add(
        new Metering(
            Meter.TEE,
            Source.OPERATOR,
            MeterConversion.UNITS,
            List.of(PromQl.selector("mandala_tee_allocated", sources.operator()))));
    all.add(
        new Metering(
            Meter.UNUSED_CPU,
            Source.OPERATOR,
            MeterConversion.MILLICORES,
            List.of(PromQl.selector("mandala_cpu_requested_millicores", sources.operator())),
            cpu));
    all.add(
        new Metering(
            Meter.UNUSED_MEMORY,
            Source.OPERATOR,
            MeterConversion.MEMORY,
            List.of(PromQl.selector("mandala_memory_requested_bytes", sources.operator())),
            memory));
    all.add(
        new Metering(
            Meter.REGISTRY,
            Source.OPERATOR,
            MeterConversion.DISK,
            List.of(PromQl.selector("mandala_registry_bytes", sources.operator()))));
    return List.copyOf(all);
  }

  /** Reads only pods of this name. Reservations count only for pods whose usage is read. */
  Metering ofPod(String name) {
    return less == null
        ? new Metering(
            meter,
            source,
            measure,
            selectors.stream().map(it -> PromQl.ofPods(it, List.of(name))).toList())
        : new Metering(meter, source, measure, selectors, less.ofPod(name));
  }

  boolean isGauge() {
    return measure.kind() == MeterConversion.Kind.GAUGE;
  }
}
