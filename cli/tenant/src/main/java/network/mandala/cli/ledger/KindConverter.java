package network.mandala.cli.ledger;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import network.mandala.accounting.money.EntryKind;
import network.mandala.tenant.service.LedgerViews;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Kinds of entries as people write them: top-up, debit. */
final class KindConverter implements ITypeConverter<EntryKind> {
  @Override
  public EntryKind convert(String value) {
    return Arrays.stream(EntryKind.values())
        .filter(kind -> LedgerViews.word(kind).equals(value.toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(
            () ->
                new TypeConversionException(
                    "'%s' is not a kind of entry: there are %s"
                        .formatted(
                            value,
                            Arrays.stream(EntryKind.values())
                                .map(LedgerViews::word)
                                .collect(Collectors.joining(", ")))));
  }
}
