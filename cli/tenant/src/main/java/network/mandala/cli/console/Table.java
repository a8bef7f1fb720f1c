package network.mandala.cli.console;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Columns as wide as their widest cell, two spaces apart. */
public final class Table {
  private final List<List<String>> rows = new ArrayList<>();

  public Table(String... header) {
    rows.add(List.of(header));
  }

  /** Adds a row; a null cell is shown as a dash. */
  public Table row(String... cells) {
    rows.add(
        Arrays.stream(cells).map(cell -> cell == null || cell.isEmpty() ? "-" : cell).toList());
    return this;
  }

  /** A column with one cell for each row; a cell may be null. */
  public record Column(String header, List<String> cells) {
    public static <T> Column of(String header, List<T> items, Function<T, String> cell) {
      return new Column(header, items.stream().map(cell).toList());
    }
  }

  /** Inserts columns before the last one, which holds free text. */
  public Table with(Column... columns) {
    for (var column : columns) {
      for (int i = 0; i < rows.size(); i++) {
        var row = new ArrayList<>(rows.get(i));
        row.add(
            row.size() - 1,
            i == 0 ? column.header() : Objects.toString(column.cells().get(i - 1), "-"));
        rows.set(i, row);
      }
    }
    return this;
  }

  @Override
  public String toString() {
    int columns = rows.getFirst().size();
    int[] widths = new int[columns];
    for (List<String> row : rows) {
      for (int column = 0; column < columns; column++) {
        widths[column] = Math.max(widths[column], row.get(column).length());
      }
    }
    var text = new StringBuilder();
    for (List<String> row : rows) {
      var line = new StringBuilder();
      for (int column = 0; column < columns; column++) {
        line.append(row.get(column))
            .append(" ".repeat(widths[column] - row.get(column).length() + 2));
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString().stripTrailing();
  }
}
