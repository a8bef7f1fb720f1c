package network.mandala.tenant.api;

import java.lang.reflect.Proxy;
import java.util.function.BiConsumer;

/** The operations on one project, typed. */
public record ProjectApi(TenantApi api, String name, BiConsumer<Endpoint, Object[]> beforeCall) {
  public ProjectApi(TenantApi api, String name) {
    this(api, name, (_, _) -> {});
  }

  public Object call(Endpoint endpoint, Object[] arguments) {
    beforeCall.accept(endpoint, arguments);
    return api.call(name, endpoint, arguments);
  }

  public Projects projects() {
    return group(Projects.class);
  }

  public Members members() {
    return group(Members.class);
  }

  public Addresses addresses() {
    return group(Addresses.class);
  }

  public Agents agents() {
    return group(Agents.class);
  }

  public Archives archives() {
    return group(Archives.class);
  }

  public Replacements replacements() {
    return group(Replacements.class);
  }

  public ExportSchedules exportSchedules() {
    return group(ExportSchedules.class);
  }

  public Pushes pushes() {
    return group(Pushes.class);
  }

  public Moves moves() {
    return group(Moves.class);
  }

  public Deploys deploys() {
    return group(Deploys.class);
  }

  public Templates templates() {
    return group(Templates.class);
  }

  public Models models() {
    return group(Models.class);
  }

  public History history() {
    return group(History.class);
  }

  public Variables variables() {
    return group(Variables.class);
  }

  public Settings settings() {
    return group(Settings.class);
  }

  public Logs logs() {
    return group(Logs.class);
  }

  public OneOffs oneOffs() {
    return group(OneOffs.class);
  }

  public Domains domains() {
    return group(Domains.class);
  }

  public Databases databases() {
    return group(Databases.class);
  }

  public Volumes volumes() {
    return group(Volumes.class);
  }

  public Jobs jobs() {
    return group(Jobs.class);
  }

  public Runners runners() {
    return group(Runners.class);
  }

  public Spores spores() {
    return group(Spores.class);
  }

  public Deposits deposits() {
    return group(Deposits.class);
  }

  public Statements statements() {
    return group(Statements.class);
  }

  public Billing billing() {
    return group(Billing.class);
  }

  public Calls calls() {
    return group(Calls.class);
  }

  public Limits limits() {
    return group(Limits.class);
  }

  public Vouchers vouchers() {
    return group(Vouchers.class);
  }

  public Invoices invoices() {
    return group(Invoices.class);
  }

  public Transfers transfers() {
    return group(Transfers.class);
  }

  public Credentials credentials() {
    return group(Credentials.class);
  }

  private <T> T group(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) ->
                method.getDeclaringClass() == type
                    ? call(new Endpoint(method), arguments)
                    : method.invoke(this, arguments)));
  }
}
