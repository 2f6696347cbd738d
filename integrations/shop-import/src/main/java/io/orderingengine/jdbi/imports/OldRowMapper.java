package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.RowCursor.Owned;
import io.orderingengine.spi.Table;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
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

/** Maps a result row. Its last two columns are the ids of the row's owner and parent. */
record OldRowMapper(
    Table<?> table, OldDatabase database, ZoneId zone, int decimals, Findings findings)
    implements RowMapper<Owned> {
  @Override
  public Owned map(ResultSet row, StatementContext context) throws SQLException {
    return specialize(row, context).map(row, context);
  }

  @Override
  public RowMapper<Owned> specialize(ResultSet results, StatementContext context)
      throws SQLException {
    Map<String, KnownColumn> known = KnownColumn.byName(table);
    ResultSetMetaData data = results.getMetaData();
    List<OldColumn> columns = new ArrayList<>();
    for (int i = 1; i <= data.getColumnCount() - 2; i++) {
      var column = ShopColumn.of(data, i, database);
      KnownColumn wanted = Objects.requireNonNull(known.get(column.name()));
      columns.add(new OldColumn(wanted.name(), wanted.type(), column, i));
    }
    Set<String> names = columns.stream().map(OldColumn::name).collect(Collectors.toSet());
    int owner = data.getColumnCount() - 1;
    return (row, same) ->
        new Owned(row.getLong(owner), row.getLong(owner + 1), row(row, columns, names));
  }

  private OldRow row(ResultSet row, List<OldColumn> columns, Set<String> names) {
    Map<String, Object> values = new HashMap<>();
    for (OldColumn column : columns) {
      Object value = column.read(row, zone);
      if (value != null) {
        values.putIfAbsent(column.name(), value);
      }
    }
    return new OldRow(table, names, values, decimals, findings);
  }
}
