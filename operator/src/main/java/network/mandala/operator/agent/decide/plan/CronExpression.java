package network.mandala.operator.agent.decide.plan;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A five-field cron expression, read as Kubernetes does: if both day and weekday are restricted,
 * either one matches.
 */
record CronExpression(
    BitSet minutes, BitSet hours, BitSet days, BitSet months, BitSet weekdays, boolean anyDay) {

  /** Longer than from one 29th of February to the next. */
  private static final int YEARS_AHEAD = 9;

  private static final Map<String, String> NAMED =
      Map.of(
          "@hourly", "0 * * * *",
          "@daily", "0 0 * * *",
          "@weekly", "0 0 * * 0",
          "@monthly", "0 0 1 * *",
          "@yearly", "0 0 1 1 *");

  private static final List<String> MONTHS =
      List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private static final List<String> WEEKDAYS =
      List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");

  /**
   * @param names of the values from {@code least} on; may be empty
   */
  private record Field(String name, int least, int most, List<String> names) {

    /** Sets the values that a text such as {@code 1,8-17/2} names. */
    BitSet parse(String text) {
      var values = new BitSet();
      for (var part : text.split(",", -1)) {
        var range = part.split("/", -1);
        int step = range.length == 1 ? 1 : number(range[1], text);
        if (range.length > 2 || step < 1) {
          throw refused(text);
        }
        var ends =
            range[0].equals("*") ? new String[] {least + "", most + ""} : range[0].split("-", -1);
        int first = value(ends[0], text);
        int last = ends.length == 2 ? value(ends[1], text) : range.length == 1 ? first : most;
        if (ends.length > 2 || first > last) {
          throw refused(text);
        }
        for (int value = first; value <= last; value += step) {
          values.set(value);
        }
      }
      return values;
    }

    private int value(String word, String text) {
      int named = names.indexOf(word.toUpperCase(Locale.ROOT));
      int value = named < 0 ? number(word, text) : least + named;
      if (value < least || value > most) {
        throw refused(text);
      }
      return value;
    }

    private int number(String digits, String text) {
      if (!digits.matches("[0-9]{1,4}")) {
        throw refused(text);
      }
      return Integer.parseInt(digits);
    }

    private IllegalArgumentException refused(String text) {
      return new IllegalArgumentException(
          "the %s is %s, but must be %d to %d".formatted(name, text, least, most));
    }
  }

  /**
   * @throws IllegalArgumentException naming the invalid field
   */
  static CronExpression parse(String text) {
    var fields = NAMED.getOrDefault(text, text).split(" ", -1);
    if (fields.length != 5) {
      throw new IllegalArgumentException("it has %d fields, not 5".formatted(fields.length));
    }
    return new CronExpression(
        new Field("minute", 0, 59, List.of()).parse(fields[0]),
        new Field("hour", 0, 23, List.of()).parse(fields[1]),
        new Field("day", 1, 31, List.of()).parse(fields[2]),
        new Field("month", 1, 12, MONTHS).parse(fields[3]),
        new Field("weekday", 0, 6, WEEKDAYS).parse(fields[4]),
        isAny(fields[2]) || isAny(fields[4]));
  }

  private static boolean isAny(String field) {
    return List.of(field.split(",")).stream()
        .anyMatch(part -> part.equals("*") || part.equals("*/1"));
  }

  /**
   * The next match; empty if there is none, as for February 31. Times skipped by daylight saving do
   * not match.
   */
  Optional<Instant> next(Instant after, ZoneId zone) {
    var time = after.atZone(zone).truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
    var end = time.plusYears(YEARS_AHEAD);
    while (time.isBefore(end)) {
      if (!isDay(time)) {
        time = time.toLocalDate().plusDays(1).atStartOfDay(zone);
      } else if (hours.get(time.getHour()) && minutes.get(time.getMinute())) {
        return Optional.of(time.toInstant());
      } else {
        time = time.plusMinutes(1);
      }
    }
    return Optional.empty();
  }

  private boolean isDay(ZonedDateTime time) {
    boolean day = days.get(time.getDayOfMonth());
    boolean weekday = weekdays.get(time.getDayOfWeek().getValue() % 7);
    return months.get(time.getMonthValue()) && (anyDay ? day && weekday : day || weekday);
  }
}
