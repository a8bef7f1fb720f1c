package network.mandala.cli.console;

import network.mandala.crds.format.Formats;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Refuses CPU amounts that the resources do not take, such as 2vCPU or 0,5. */
public final class CpuConverter implements ITypeConverter<String> {
  @Override
  public String convert(String value) {
    if (value.matches(Formats.QUANTITY)) {
      return value;
    }
    throw new TypeConversionException(
        "'%s' is not a number of cores: write for example 2, 0.5 or 500m".formatted(value));
  }
}
