package network.mandala.cli.console;

import java.math.BigDecimal;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Numbers with a decimal point. */
public final class DecimalConverter implements ITypeConverter<BigDecimal> {
  @Override
  public BigDecimal convert(String value) {
    try {
      return new BigDecimal(value);
    } catch (NumberFormatException _) {
      throw new TypeConversionException(
          "'" + value + "' is not a number: write for example 59.90, without a comma or a unit");
    }
  }
}
