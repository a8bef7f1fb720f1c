package network.mandala.ledger.project;

/**
 * The throwaway projects of {@code mandala doctor}. Their entries stay in the journal and are
 * audited, but their credit is no money, so the installation's totals leave them out. Tenants
 * cannot take such a name: the bridge names a project by its ID.
 */
public final class DoctorProjects {
  public static final String PREFIX = "mandala-doctor-";

  /** A condition on the column {@code project_id}, which holds for all other rows. */
  public static final String OTHERS =
      "coalesce(project_id, '') not in (select project_id from project where left(name, %d) = '%s')"
          .formatted(PREFIX.length(), PREFIX);

  private DoctorProjects() {}
}
