package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Finds rows of an existing shop that share an id, or an external id. */
record IdCheck(Jdbi jdbi, OldTables tables, OutsidePayments payments, Findings findings) {
  /** The maximum number of rows that a check reads. More would add no information. */
  private static final int MOST = 1_000;

  void run() {
    for (Table<?> table : tables.all()) {
      try (Handle handle = jdbi.open()) {
        if (tables.has(table, "id")) {
          checkIds(table, handle);
        }
        if (tables.has(table, "external_id")) {
          checkExternalIds(table, handle);
        }
        if (tables.has(table, "reference")) {
          shareReferences(handle);
        }
      }
    }
  }

  /** Reports different rows with the same id. A row that a join merely repeats is harmless. */
  private void checkIds(Table<?> table, Handle handle) {
    String rows = " FROM (" + tables.select(table) + ") t";
    String count = "SELECT COUNT(t.id) - COUNT(DISTINCT t.id)" + rows;
    if (handle.createQuery(count).mapTo(long.class).one() > 0) {
      String ids = String.join(", t.", tables.ids(table));
      handle
          .createQuery(
              "SELECT d.id FROM (SELECT DISTINCT t.%s%s WHERE t.id > 0) d GROUP BY d.id HAVING COUNT(*) > 1"
                  .formatted(ids, rows))
          .setMaxRows(MOST)
          .mapTo(long.class)
          .forEach(id -> findings.add(Problem.ID_SHARED, table, id));
    }
  }

  /** Reports duplicate external ids. Compares in Java, because some databases ignore case. */
  private void checkExternalIds(Table<?> table, Handle handle) {
    String shared = repeated(table, "external_id", "id").formatted("t.external_id");
    Set<String> seen = new HashSet<>();
    handle
        .createQuery(
            "SELECT r.id, r.external_id FROM (%s) r WHERE r.external_id IN (%s) ORDER BY r.id"
                .formatted(tables.select(table), shared))
        .setMaxRows(MOST)
        .map((row, context) -> Map.entry(row.getLong(1), row.getString(2)))
        .filter(row -> !seen.add(row.getValue()))
        .forEach(
            row ->
                findings.add(
                    Problem.EXTERNAL_ID_TWICE.of(),
                    table,
                    row.getKey(),
                    "external_id = " + row.getValue()));
  }

  /** Registers the payment references that several orders share. The first order keeps each one. */
  private void shareReferences(Handle handle) {
    String shared = repeated(Table.PAYMENTS, "reference", "order_id");
    handle
        .createQuery(shared.formatted("t.reference"))
        .mapTo(String.class)
        .forEach(payments::share);
  }

  /** Returns a SELECT of the values of a column that occur in rows with different ids. */
  private String repeated(Table<?> table, String column, String id) {
    return "SELECT %%s FROM (%3$s) t WHERE CAST(t.%1$s AS CHAR(250)) <> '' GROUP BY t.%1$s HAVING COUNT(DISTINCT t.%2$s) > 1"
        .formatted(column, id, String.valueOf(tables.select(table)).replace("%", "%%"));
  }
}
