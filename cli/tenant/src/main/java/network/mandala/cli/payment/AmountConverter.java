package network.mandala.cli.payment;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** An amount that is paid or moved: whole satoshis, at least one. */
final class AmountConverter implements ITypeConverter<Long> {
  private static final long ALL_THERE_ARE = 2_100_000_000_000_000L;

  @Override
  public Long convert(String value) {
    long satoshis = value.matches("[0-9]{1,16}") ? Long.parseLong(value) : 0;
    if (satoshis < 1 || satoshis > ALL_THERE_ARE) {
      throw new TypeConversionException(
          "'%s' is not an amount: write whole satoshis in digits, from 1 to the total supply"
              .formatted(value));
    }
    return satoshis;
  }
}
