package io.orderingengine.jdbi.query;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.value.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The searches for names, email addresses, external ids and shipment references. Thread-safe. */
final class SearchQueries {
  private static final int FURTHER_CANDIDATES = 10_000;

  private final SelectRunner runner;
  private final SqlSyntax syntax;

  SearchQueries(SelectRunner runner) {
    this.runner = runner;
    syntax = runner.syntax;
  }

  List<UserRow> users(String text, int limit) {
    var pattern = new NamePattern(text);
    List<UserRow> found = new ArrayList<>();
    var keyset = new Keyset(true, null, limit);
    while (true) {
      List<UserRow> page = candidates(pattern, keyset);
      page.stream().filter(pattern::matches).limit(limit - found.size()).forEach(found::add);
      if (found.size() == limit || page.size() < keyset.limit()) {
        return found;
      }
      UserRow last = page.get(page.size() - 1);
      keyset = new Keyset(true, new Position(last.createdAt(), last.id()), FURTHER_CANDIDATES);
    }
  }

  private List<UserRow> candidates(NamePattern pattern, Keyset keyset) {
    Object regex = syntax.toParameter(pattern.regex(syntax.hasUnicodeRegexClasses()));
    String where =
        "(%s OR %s) AND "
            .formatted(syntax.regexCondition("t.name"), syntax.regexCondition("t.email"));
    RowSelection page = RowSelection.page(where, List.of(regex, regex), keyset);
    return runner.rows(Table.USERS, page.sql(syntax), page.arguments());
  }

  List<UserRow> usersByEmail(String text, int limit) {
    String where =
        " WHERE %s = %s%s ORDER BY t.id DESC%s"
            .formatted(
                syntax.inBinaryOrder("t.email"),
                syntax.stringPlaceholder(),
                syntax.noCacheCondition(),
                syntax.limitClause());
    return spellings(Table.USERS, "t.email", text, /* skipsSeparators= */ false).stream()
        .flatMap(
            email ->
                runner.rows(Table.USERS, where, List.of(syntax.toParameter(email), limit)).stream())
        .toList();
  }

  RowIds ordersByShipmentReference(String text, int limit) {
    String sql =
        "SELECT DISTINCT t.order_id FROM %s AS t WHERE %s = %s%s ORDER BY t.order_id DESC%s"
            .formatted(
                runner.name(Table.SHIPMENT_ITEMS),
                syntax.inBinaryOrder("t.reference"),
                syntax.stringPlaceholder(),
                syntax.noCacheCondition(),
                syntax.limitClause());
    List<Long> ids = new ArrayList<>();
    for (String reference :
        spellings(Table.SHIPMENT_ITEMS, "t.reference", text, /* skipsSeparators= */ true)) {
      ids.addAll(
          runner.list(
              sql,
              List.of(syntax.toParameter(reference), limit),
              (row, context) -> row.getLong(1)));
    }
    return RowIds.of(ids, id -> id);
  }

  List<String> paymentIds(String prefix, List<String> folded) {
    return references(Table.OUTSIDE_PAYMENTS, prefix, folded, /* skipsSeparators= */ false);
  }

  List<String> shipmentReferences(List<String> folded) {
    return references(Table.SHIPMENT_ITEMS, "", folded, /* skipsSeparators= */ true);
  }

  /** Reads the index in pages, so that one seek serves many references. */
  private List<String> references(
      Table<?> table, String prefix, List<String> folded, boolean skipsSeparators) {
    IndexPages index = index(table, "t.reference", folded.size() == 1 ? 100 : 1_000);
    return folded.stream()
        .distinct()
        .flatMap(text -> SpellingSearch.find(prefix, text, skipsSeparators, index).stream())
        .toList();
  }

  /** Returns the values of an indexed column that differ from the text only in case and padding. */
  List<String> spellings(Table<?> table, String column, String text, boolean skipsSeparators) {
    return SpellingSearch.find("", text, skipsSeparators, index(table, column, 1));
  }

  private IndexPages index(Table<?> table, String column, int pageSize) {
    String sql =
        "SELECT %s FROM %s AS t WHERE %s >= %s%s ORDER BY %3$s%s"
            .formatted(
                syntax.selectExpression(SqlType.TEXT, column),
                runner.name(table),
                syntax.inBinaryOrder(column),
                syntax.stringPlaceholder(),
                syntax.noCacheCondition(),
                pageSize == 1 ? syntax.nthRowClause(1) : " LIMIT " + pageSize);
    return new IndexPages(
        pageSize,
        from ->
            runner.list(
                sql,
                List.of(syntax.toParameter(from)),
                (row, context) -> Objects.requireNonNull(syntax.readString(row, 1))));
  }
}
