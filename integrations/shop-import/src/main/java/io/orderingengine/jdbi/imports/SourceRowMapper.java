package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.SourceRowCursor.KeyedSourceRow;
import io.orderingengine.spi.Table;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jdbi.v3.core.statement.StatementContext;

/**
 * Maps a result row to a {@link SourceRow}. The last two result columns are the ids of the row's
 * owner (such as a user) and parent (an order).
 */
record SourceRowMapper(
    Table<?> table, SourceDialect database, ZoneId zone, int decimals, FindingCollector findings)
    implements RowMapper<KeyedSourceRow> {
  @Override
  public KeyedSourceRow map(ResultSet row, StatementContext context) throws SQLException {
    return specialize(row, context).map(row, context);
  }

  @Override
  public RowMapper<KeyedSourceRow> specialize(ResultSet results, StatementContext context)
      throws SQLException {
    Map<String, KnownColumn> known = KnownColumn.byName(table);
    ResultSetMetaData data = results.getMetaData();
    List<SourceColumnReader> columns = new ArrayList<>();
    for (int i = 1; i <= data.getColumnCount() - 2; i++) {
      var column = SourceColumn.of(data, i, database);
      KnownColumn.ValueType type =
          column.name().startsWith(SourceSelects.OLD)
              ? KnownColumn.ValueType.TEXT
              : Objects.requireNonNull(known.get(column.name())).type();
      columns.add(new SourceColumnReader(column.name(), type, column, i));
    }
    Set<String> names = columns.stream().map(SourceColumnReader::name).collect(Collectors.toSet());
    int owner = data.getColumnCount() - 1;
    return (row, same) ->
        new KeyedSourceRow(row.getLong(owner), row.getLong(owner + 1), row(row, columns, names));
  }

  private SourceRow row(ResultSet row, List<SourceColumnReader> columns, Set<String> names) {
    Map<String, Object> values = new HashMap<>();
    for (SourceColumnReader column : columns) {
      Object value = column.read(row, zone);
      if (value != null) {
        values.putIfAbsent(column.name(), value);
      }
      if (value instanceof BigDecimal amount && column.mayBeInMajorUnits(amount)) {
        findings.sampleDecimal(table, column.name(), amount);
      }
      if (value instanceof Instant && column.needsZone()) {
        findings.noteLocalTime(table, column.name());
      }
    }
    return new SourceRow(table, names, values, decimals, findings);
  }
}
