package network.mandala.cli.console;

import java.util.Locale;
import java.util.regex.Pattern;
import network.mandala.crds.format.Formats;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Refuses sizes that Kubernetes does not read, such as 2GB, and says how it writes them. */
public final class SizeConverter implements ITypeConverter<String> {
  private static final Pattern OTHER_SPELLING =
      Pattern.compile("([0-9]+(?:\\.[0-9]+)?) ?([KMGT])I?B?");

  @Override
  public String convert(String value) {
    if (value.matches(Formats.QUANTITY)) {
      return value;
    }
    var other = OTHER_SPELLING.matcher(value.toUpperCase(Locale.ROOT));
    throw new TypeConversionException(
        "'%s' is not a Kubernetes size: write %s"
            .formatted(
                value,
                other.matches()
                    ? other.group(1) + other.group(2) + "i"
                    : "for example 512Mi or 2Gi"));
  }
}
