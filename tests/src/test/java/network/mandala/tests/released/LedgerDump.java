package network.mandala.tests.released;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Loads the output of mysqldump, and reads the rows back. */
final class LedgerDump {
  private static final String DELIMITER = "DELIMITER ";

  private LedgerDump() {}

  static void load(Connection connection, String dump) throws SQLException {
    var delimiter = ";";
    var pending = new StringBuilder();
    try (var statement = connection.createStatement()) {
      for (var line : dump.lines().toList()) {
        if (line.startsWith(DELIMITER)) {
          delimiter = line.substring(DELIMITER.length());
        } else if (line.endsWith(delimiter)) {
          statement.execute(pending + line.substring(0, line.length() - delimiter.length()));
          pending.setLength(0);
        } else {
          pending.append(line).append('\n');
        }
      }
    }
  }

  /** Returns the names of the columns of each table. */
  static Map<String, List<String>> columns(Connection connection) throws SQLException {
    var tables = new TreeMap<String, List<String>>();
    try (var columns =
        connection.getMetaData().getColumns(connection.getCatalog(), null, "%", "%")) {
      while (columns.next()) {
        tables
            .computeIfAbsent(columns.getString("TABLE_NAME"), _ -> new ArrayList<>())
            .add(columns.getString("COLUMN_NAME"));
      }
    }
    return tables;
  }

  /** Returns a line for each row, with its table and the values of the given columns. */
  static List<String> rows(Connection connection, Map<String, List<String>> columns)
      throws SQLException {
    var lines = new ArrayList<String>();
    for (var table : columns.entrySet()) {
      var values =
          table.getValue().stream().map(name -> "`" + name + "`").collect(Collectors.joining(","));
      var query = "select json_array(%s) from `%s`".formatted(values, table.getKey());
      try (var statement = connection.createStatement();
          var rows = statement.executeQuery(query)) {
        while (rows.next()) {
          lines.add(table.getKey() + " " + rows.getString(1));
        }
      }
    }
    return lines;
  }
}
