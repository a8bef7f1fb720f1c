package network.mandala.cli.domain;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.project.ProjectOption;
import network.mandala.domain.HostName;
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
      console.answer(() -> DomainTable.of(domains), domains);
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

  @Command(
      name = "share",
      mixinStandardHelpOptions = true,
      description = "Lets another provider get certificates for a domain too.")
  void share(
      @Mixin OutputOption output,
      @Mixin TargetOption target,
      @Mixin ProjectOption project,
      @Parameters(
              paramLabel = "HOST",
              converter = HostConverter.class,
              description = "The host name.")
          String host,
      @Option(
              names = "--with",
              required = true,
              paramLabel = "ACCOUNT",
              description = "The account that 'mandala domains list' shows at the other provider.")
          String account) {
    var console = output.console();
    try (var at = target.open()) {
      var domain = at.project(project.name()).domains().share(host, account);
      console.answer(
          () ->
              "domain %s is being shared with %s\nShare it at the other provider too, then check both with 'mandala domains list'."
                  .formatted(host, account),
          domain);
    }
  }

  @Command(
      name = "unshare",
      mixinStandardHelpOptions = true,
      description = "Stops answering another provider's challenges for a domain.")
  void unshare(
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
      at.project(project.name()).domains().unshare(host);
      console.answer(
          () ->
              "domain "
                  + host
                  + " is no longer shared\nA certificate that the other provider has stays valid until it expires.",
          Map.of("unshared", host));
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
}
