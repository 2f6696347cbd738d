package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Finds duplicate ids, external ids and payment references in the source shop. */
record DuplicateIdCheck(
    Jdbi jdbi, SourceTables tables, ProviderPaymentCopier payments, FindingCollector findings) {
  /** The maximum number of rows that each check reads. More examples would add no information. */
  private static final int MAX_ROWS = 1_000;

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

  /**
   * Reports different rows that have the same id. Ignores identical rows, because a join can repeat
   * a row.
   */
  private void checkIds(Table<?> table, Handle handle) {
    String rows = " FROM (" + tables.select(table) + ") t";
    String count = "SELECT COUNT(t.id) - COUNT(DISTINCT t.id)" + rows;
    if (handle.createQuery(count).mapTo(long.class).one() > 0) {
      String ids = String.join(", t.", tables.ids(table));
      handle
          .createQuery(
              "SELECT MIN(d.shown) FROM (SELECT DISTINCT t.%s, t.%s AS shown%s WHERE t.id > 0) d GROUP BY d.id HAVING COUNT(*) > 1"
                  .formatted(ids, oldId(table), rows))
          .setMaxRows(MAX_ROWS)
          .mapTo(String.class)
          .forEach(id -> findings.add(ImportProblem.ID_SHARED, table, id));
    }
  }

  private String oldId(Table<?> table) {
    return tables.hasTextIds(table) ? SourceSelects.OLD + "id" : "id";
  }

  /** Reports duplicate external ids. Compares in Java, because some databases ignore case. */
  private void checkExternalIds(Table<?> table, Handle handle) {
    String shared = repeated(table, "external_id", "id").formatted("t.external_id");
    Set<String> seen = new HashSet<>();
    handle
        .createQuery(
            "SELECT r.%s, r.external_id FROM (%s) r WHERE r.external_id IN (%s) ORDER BY r.id"
                .formatted(oldId(table), tables.select(table), shared))
        .setMaxRows(MAX_ROWS)
        .map((row, context) -> Map.entry(String.valueOf(row.getString(1)), row.getString(2)))
        .filter(row -> !seen.add(row.getValue()))
        .forEach(
            row ->
                findings.add(
                    ImportProblem.EXTERNAL_ID_TWICE.of(),
                    table,
                    row.getKey(),
                    "external_id = " + row.getValue()));
  }

  /**
   * Registers the payment references that several orders share. The first order to be copied keeps
   * the reference.
   */
  private void shareReferences(Handle handle) {
    String shared = repeated(Table.PAYMENTS, "reference", "order_id");
    handle
        .createQuery(shared.formatted("t.reference"))
        .mapTo(String.class)
        .forEach(payments::share);
  }

  /**
   * Returns a query that finds the values of {@code column} that several ids share. The query's
   * select list is the placeholder {@code %s}.
   */
  private String repeated(Table<?> table, String column, String id) {
    return "SELECT %%s FROM (%3$s) t WHERE CAST(t.%1$s AS CHAR(250)) <> '' GROUP BY t.%1$s HAVING COUNT(DISTINCT t.%2$s) > 1"
        .formatted(column, id, String.valueOf(tables.select(table)).replace("%", "%%"));
  }
}
