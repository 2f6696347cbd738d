package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.ImportProblem.Cause;
import io.orderingengine.jdbi.imports.SourceColumnReader.UnreadableValue;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A row of the source shop. The getters report unreadable values as findings, and return a
 * fallback.
 */
final class SourceRow {
  private static final Pattern NOT_STORABLE = Pattern.compile("[\\x00\\p{Cs}]");
  private static final BigDecimal MAX_NUMBER = BigDecimal.valueOf(Long.MAX_VALUE / 2);

  private final Table<?> table;
  private final Set<String> columns;
  private final Map<String, Object> values;
  private final int decimals;
  private final FindingCollector findings;

  /**
   * The problems already reported for this row, so that a problem is not reported again when a
   * value is read twice.
   */
  private @Nullable Set<List<Object>> reported;

  private boolean hasSuppressedFindings;

  /**
   * Creates a row.
   *
   * @param columns the names of the table's columns
   * @param values the values by column name; null values are absent
   */
  SourceRow(
      Table<?> table,
      Set<String> columns,
      Map<String, Object> values,
      int decimals,
      FindingCollector findings) {
    this.table = table;
    this.columns = columns;
    this.values = values;
    this.decimals = decimals;
    this.findings = findings;
  }

  /** Returns an empty placeholder for a row that is referenced but does not exist. */
  static SourceRow missing(Table<?> table, FindingCollector findings) {
    return new SourceRow(table, Set.of(), Map.of(), 0, findings);
  }

  boolean isMissing() {
    return columns.isEmpty();
  }

  Table<?> table() {
    return table;
  }

  /** Returns the row's id, or 0 if it has none. */
  long id() {
    return id("id");
  }

  /** Returns the id in the given column, or 0 if the value is missing or not positive. */
  long id(String column) {
    return values.get(column) instanceof BigDecimal id && id.signum() > 0 ? id.longValue() : 0;
  }

  /** Returns the id by which the source shop knows the row. A text id differs from {@link #id}. */
  String oldId() {
    return String.valueOf(values.getOrDefault(SourceSelects.OLD + "id", id()));
  }

  /** Returns whether the table has the column, even if this row's value is null. */
  boolean hasColumn(String column) {
    return columns.contains(column);
  }

  boolean has(String column) {
    return values.containsKey(column);
  }

  /** Returns whether the row is missing or soft-deleted. */
  boolean isDeleted() {
    return isMissing() || has("deleted_at") || is("deleted", true);
  }

  /** Returns whether the flag column is present and equals {@code expected}. */
  boolean is(String column, boolean expected) {
    Object value = values.get(column);
    if (value instanceof UnreadableValue) {
      report(ImportProblem.UNKNOWN_FLAG, column);
    }
    return value instanceof Boolean flag && flag == expected;
  }

  /** Returns a quantity, or 0 if the value is missing. */
  long count(String column) {
    BigDecimal value = decimal(column);
    return value == null ? 0 : whole(column, value, ImportProblem.PART_OF_A_UNIT);
  }

  /** Returns an amount in minor units, or 0 if the value is missing. */
  long amount(String column) {
    BigDecimal value = decimal(column);
    if (value == null) {
      return 0;
    }
    long amount = whole(column, value.movePointRight(decimals), ImportProblem.FRACTION);
    findings.sample(value, amount);
    return amount;
  }

  /**
   * Returns a number as text without trailing zeros, such as "10" for 10.00, or "0" if the value is
   * missing.
   */
  String digits(String column) {
    BigDecimal value = decimal(column);
    return value == null ? "0" : value.stripTrailingZeros().toPlainString();
  }

  private @Nullable BigDecimal decimal(String column) {
    Object value = values.get(column);
    if (value instanceof UnreadableValue) {
      report(ImportProblem.NOT_A_NUMBER, column);
    }
    return value instanceof BigDecimal number ? number : null;
  }

  private long whole(String column, BigDecimal value, ImportProblem fraction) {
    if (value.abs().compareTo(MAX_NUMBER) > 0) {
      report(ImportProblem.OUT_OF_RANGE, column);
      return 0;
    }
    if (value.stripTrailingZeros().scale() > 0) {
      report(fraction, column);
    }
    return value.longValue();
  }

  /** Returns a timestamp truncated to microseconds, or null if the value is missing or invalid. */
  @Nullable Instant time(String column) {
    Object value = values.get(column);
    if (value instanceof Instant time && !time.isBefore(Instant.EPOCH)) {
      return time.isAfter(Require.LAST) ? Require.LAST : time.truncatedTo(ChronoUnit.MICROS);
    }
    if (value != null) {
      report(ImportProblem.NOT_A_TIME.about(table + "." + column), column);
    }
    return null;
  }

  /** Returns the first timestamp found in the given columns, or the epoch if there is none. */
  Instant time(String column, String... others) {
    Instant time = time(column);
    for (int i = 0; time == null && i < others.length; i++) {
      time = time(others[i]);
    }
    return time == null ? Instant.EPOCH : time;
  }

  /** Like {@link #text}, but returns an empty string instead of null. */
  String textOrEmpty(String column) {
    return Objects.requireNonNullElse(text(column), "");
  }

  /**
   * Returns a string, sanitized and truncated so that every database can store it. Returns null if
   * the value is missing or blank.
   */
  @Nullable String text(String column) {
    if (!(values.get(column) instanceof String text)) {
      return null;
    }
    String storable = NOT_STORABLE.matcher(text).replaceAll("");
    if (storable.length() < text.length()) {
      report(ImportProblem.NOT_STORABLE, column);
    }
    if (storable.length() <= Require.TEXT) {
      return storable.isBlank() ? null : storable;
    }
    report(
        column.equals("external_id") ? ImportProblem.EXTERNAL_ID_TOO_LONG : ImportProblem.TOO_LONG,
        column);
    boolean splits = Character.isHighSurrogate(storable.charAt(Require.TEXT - 1));
    return storable.substring(0, splits ? Require.TEXT - 1 : Require.TEXT);
  }

  /** Formats an amount with the shop's decimal places. */
  String money(long amount) {
    return findings.money(amount);
  }

  /**
   * Suppresses this row's findings that depend on a status value. Called when the status is
   * unknown, because those findings may disappear once the user maps the status.
   */
  void suppressStatusFindings() {
    hasSuppressedFindings = true;
  }

  boolean hasSuppressedFindings() {
    return hasSuppressedFindings;
  }

  void report(ImportProblem problem) {
    report(problem, 0, "");
  }

  /** Reports a problem that affects the given amount. */
  void report(ImportProblem problem, long money, String explanation) {
    report(problem.of(), money, explanation);
  }

  void report(Cause cause, long money, String explanation) {
    if (!(hasSuppressedFindings && cause.problem().dependsOnStatus())
        && isNew(cause.problem(), "")) {
      findings.add(cause, table, oldId(), explanation, money);
    }
  }

  void report(ImportProblem problem, String column) {
    report(problem.of(), column);
  }

  void report(Cause cause, String column) {
    if (isNew(cause.problem(), column)) {
      Object value = values.getOrDefault(SourceSelects.OLD + column, values.get(column));
      Object shown = value instanceof UnreadableValue unreadable ? unreadable.text() : value;
      findings.add(cause, table, oldId(), column + " = " + shown);
    }
  }

  private boolean isNew(ImportProblem problem, String column) {
    if (reported == null) {
      reported = new HashSet<>();
    }
    return reported.add(List.of(problem, column));
  }
}
