package network.mandala.tenant.api;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Every operation on a project. */
public final class Catalog {
  private static final List<Endpoint> ENDPOINTS =
      Stream.of(
              Projects.class,
              Members.class,
              Addresses.class,
              Agents.class,
              Archives.class,
              Replacements.class,
              ExportSchedules.class,
              Pushes.class,
              Moves.class,
              Deploys.class,
              Templates.class,
              Models.class,
              History.class,
              Variables.class,
              Settings.class,
              Logs.class,
              OneOffs.class,
              Domains.class,
              Databases.class,
              Volumes.class,
              Jobs.class,
              Runners.class,
              Spores.class,
              Deposits.class,
              Billing.class,
              Calls.class,
              Limits.class,
              Vouchers.class,
              Statements.class,
              Invoices.class,
              Transfers.class,
              Credentials.class)
          .flatMap(group -> Stream.of(group.getMethods()))
          .map(Endpoint::new)
          .sorted(Comparator.comparing(Endpoint::name))
          .toList();

  private Catalog() {}

  /** By name. */
  public static List<Endpoint> endpoints() {
    return ENDPOINTS;
  }

  public static Endpoint get(String name) {
    return ENDPOINTS.stream()
        .filter(endpoint -> endpoint.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
