package network.mandala.cli.domain;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Table;
import network.mandala.cli.project.ProjectOption;
import network.mandala.domain.HostName;
import network.mandala.tenant.api.view.Domain;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The group of commands about custom domains. */
@Command(name = "domains", aliases = "domain", description = "Manages custom domains of agents.")
public final class DomainsCommand {
  @Command(
      name = "add",
      description = "Adds a domain, and shows the TXT record that proves it is yours.",
      mixinStandardHelpOptions = true)
  void add(
      @Mixin OutputOption output,
      @Mixin TargetOption target,
      @Mixin ProjectOption project,
      @Parameters(
              paramLabel = "HOST",
              converter = HostConverter.class,
              description = "The host name.")
          String host,
      @Option(
              names = "--agent",
              paramLabel = "NAME",
              description = "The agent to route to (default: the only one).")
          String agent,
      @Option(names = "--frontend", description = "Route to the agent's frontend.")
          boolean frontend) {
    var console = output.console();
    try (var at = target.open()) {
      var domain = at.project(project.name()).domains().add(host, agent, frontend);
      console.answer(
          () ->
              "domain "
                  + host
                  + " is added"
                  + (domain.message() == null ? "" : "\n" + domain.message()),
          domain);
    }
  }

  @Command(
      name = "list",
      aliases = "ls",
      mixinStandardHelpOptions = true,
      description = "Lists the domains of a project.")
  void list(@Mixin OutputOption output, @Mixin TargetOption target, @Mixin ProjectOption project) {
    var console = output.console();
    try (var at = target.open()) {
      var domains = at.project(project.name()).domains().list();
      console.answer(() -> table(domains), domains);
    }
  }

  @Command(
      name = "remove",
      aliases = "rm",
      mixinStandardHelpOptions = true,
      description = "Removes a domain.")
  void remove(
      @Mixin OutputOption output,
      @Mixin TargetOption target,
      @Mixin ProjectOption project,
      @Parameters(
              paramLabel = "HOST",
              converter = HostConverter.class,
              description = "The host name.")
          String host) {
    var console = output.console();
    try (var at = target.open()) {
      at.project(project.name()).domains().remove(host);
      console.answer(() -> "domain " + host + " is removed", Map.of("removed", host));
    }
  }

  static final class HostConverter implements ITypeConverter<String> {
    @Override
    public String convert(String value) {
      return HostName.normalise(value)
          .orElseThrow(
              () ->
                  new TypeConversionException(
                      "'"
                          + value
                          + "' is not a host name: write it like shop.example.com, in ASCII"));
    }
  }

  private static String table(List<Domain> domains) {
    if (domains.isEmpty()) {
      return "no domains yet: mandala domains add HOST --project PROJECT";
    }
    var table = new Table("DOMAIN", "AGENT", "TARGET", "STATE", "MESSAGE");
    domains.forEach(
        domain ->
            table.row(
                domain.host(),
                domain.agent(),
                word(domain.leadsTo()),
                word(domain.state()),
                domain.message()));
    return table.toString();
  }

  private static String word(Enum<?> value) {
    return value == null ? null : value.name().toLowerCase(Locale.ROOT);
  }
}
