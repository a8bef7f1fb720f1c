package network.mandala.cli.domain;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.view.Domain;

/** The text of a list of domains. */
final class DomainTable {
  private DomainTable() {}

  static String of(List<Domain> domains) {
    if (domains.isEmpty()) {
      return "no domains yet: mandala domains add HOST --project PROJECT";
    }
    var table = new Table("DOMAIN", "AGENT", "TARGET", "STATE", "CERTIFICATE", "MESSAGE");
    domains.forEach(
        domain ->
            table.row(
                domain.host(),
                domain.agent(),
                word(domain.leadsTo()),
                word(domain.state()),
                certificate(domain.certificate()),
                message(domain)));
    return table
        + domains.stream()
            .flatMap(domain -> Stream.ofNullable(domain.sharing()))
            .flatMap(sharing -> Stream.ofNullable(sharing.account()))
            .findFirst()
            .map(account -> "\nThis provider's account, for sharing a domain: " + account)
            .orElse("");
  }

  private static String certificate(Domain.Certificate certificate) {
    if (certificate == null) {
      return null;
    }
    if (certificate.expiresAt() == null) {
      return certificate.valid() ? "valid" : "none";
    }
    return certificate.valid() ? "until " + certificate.expiresAt().split("T", 2)[0] : "expired";
  }

  private static String message(Domain domain) {
    var sharing = domain.sharing();
    var text =
        Stream.of(
                domain.message(),
                sharing == null || sharing.sharedWith() == null
                    ? null
                    : "Shared with " + sharing.sharedWith() + ".",
                sharing == null ? null : sharing.message(),
                domain.certificate() == null ? null : domain.certificate().message())
            .filter(Objects::nonNull)
            // The first may end in a record's value, to which a period must not be added.
            .collect(Collectors.joining("  "));
    return text.isEmpty() ? null : text;
  }

  private static String word(Enum<?> value) {
    return value == null ? null : value.name().toLowerCase(Locale.ROOT);
  }
}
