package io.orderingengine.jdbi.imports;

import io.orderingengine.check.Require;
import io.orderingengine.jdbi.imports.OldColumn.Unreadable;
import io.orderingengine.jdbi.imports.Problem.Cause;
import io.orderingengine.spi.Table;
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
 * A row of an existing shop. Reports values that cannot be read, and returns a fallback for them.
 */
final class OldRow {
  private static final Pattern NOT_STORABLE = Pattern.compile("[\\x00\\p{Cs}]");
  private static final BigDecimal MOST = BigDecimal.valueOf(Long.MAX_VALUE / 2);

  private final Table<?> table;
  private final Set<String> columns;
  private final Map<String, Object> values;
  private final int decimals;
  private final Findings findings;

  /** The problems already reported, because a value can be read more than once. */
  private @Nullable Set<List<Object>> reported;

  private boolean isMuted;

  /**
   * @param columns the names of the table's columns
   * @param values the values by column name; null values are absent
   */
  OldRow(
      Table<?> table,
      Set<String> columns,
      Map<String, Object> values,
      int decimals,
      Findings findings) {
    this.table = table;
    this.columns = columns;
    this.values = values;
    this.decimals = decimals;
    this.findings = findings;
  }

  /**
   * Returns an empty placeholder for a row that does not exist, although other rows refer to it.
   */
  static OldRow missing(Table<?> table, Findings findings) {
    return new OldRow(table, Set.of(), Map.of(), 0, findings);
  }

  boolean isMissing() {
    return columns.isEmpty();
  }

  Table<?> table() {
    return table;
  }

  /** The id, or 0. */
  long id() {
    return id("id");
  }

  /** The id of another row, or 0. */
  long id(String column) {
    return values.get(column) instanceof BigDecimal id && id.signum() > 0 ? id.longValue() : 0;
  }

  /** Whether the table has the column, even if this row has no value in it. */
  boolean mayHave(String column) {
    return columns.contains(column);
  }

  boolean has(String column) {
    return values.containsKey(column);
  }

  /** Whether it is missing, or marked as deleted. */
  boolean isDeleted() {
    return isMissing() || has("deleted_at") || is("deleted", true);
  }

  /** Whether a flag is present and has this value. */
  boolean is(String column, boolean wanted) {
    Object value = values.get(column);
    if (value instanceof Unreadable) {
      report(Problem.UNKNOWN_FLAG, column);
    }
    return value instanceof Boolean flag && flag == wanted;
  }

  /** A number of units, or 0. */
  long count(String column) {
    BigDecimal value = decimal(column);
    return value == null ? 0 : whole(column, value, Problem.PART_OF_A_UNIT);
  }

  /** An amount in the smallest unit, or 0. */
  long amount(String column) {
    BigDecimal value = decimal(column);
    if (value == null) {
      return 0;
    }
    long amount = whole(column, value.movePointRight(decimals), Problem.FRACTION);
    findings.sample(value, amount);
    return amount;
  }

  /** A number as people write it, such as 10 for 10.00, or 0. */
  String digits(String column) {
    BigDecimal value = decimal(column);
    return value == null ? "0" : value.stripTrailingZeros().toPlainString();
  }

  private @Nullable BigDecimal decimal(String column) {
    Object value = values.get(column);
    if (value instanceof Unreadable) {
      report(Problem.NOT_A_NUMBER, column);
    }
    return value instanceof BigDecimal number ? number : null;
  }

  private long whole(String column, BigDecimal value, Problem fraction) {
    if (value.abs().compareTo(MOST) > 0) {
      report(Problem.OUT_OF_RANGE, column);
      return 0;
    }
    if (value.stripTrailingZeros().scale() > 0) {
      report(fraction, column);
    }
    return value.longValue();
  }

  /** A time to the microsecond, or null. */
  @Nullable Instant time(String column) {
    Object value = values.get(column);
    if (value instanceof Instant time && !time.isBefore(Instant.EPOCH)) {
      return time.isAfter(Require.LAST) ? Require.LAST : time.truncatedTo(ChronoUnit.MICROS);
    }
    if (value != null) {
      report(Problem.NOT_A_TIME.about(table + "." + column), column);
    }
    return null;
  }

  /** Returns the first of these columns that has a time, or the epoch. */
  Instant time(String column, String... others) {
    Instant time = time(column);
    for (int i = 0; time == null && i < others.length; i++) {
      time = time(others[i]);
    }
    return time == null ? Instant.EPOCH : time;
  }

  /** Like {@link #text}, but returns an empty string instead of null. */
  String name(String column) {
    return Objects.requireNonNullElse(text(column), "");
  }

  /** A text that every database can store, or null. */
  @Nullable String text(String column) {
    if (!(values.get(column) instanceof String text)) {
      return null;
    }
    String storable = NOT_STORABLE.matcher(text).replaceAll("");
    if (storable.length() < text.length()) {
      report(Problem.NOT_STORABLE, column);
    }
    if (storable.length() <= Require.TEXT) {
      return storable.isBlank() ? null : storable;
    }
    report(column.equals("external_id") ? Problem.EXTERNAL_ID_TOO_LONG : Problem.TOO_LONG, column);
    boolean splits = Character.isHighSurrogate(storable.charAt(Require.TEXT - 1));
    return storable.substring(0, splits ? Require.TEXT - 1 : Require.TEXT);
  }

  /** Formats an amount with the shop's decimal places. */
  String money(long amount) {
    return findings.money(amount);
  }

  /**
   * Postpones the findings about this row's money that depend on a status, because the meaning of a
   * status is an open question.
   */
  void mute() {
    isMuted = true;
  }

  boolean isMuted() {
    return isMuted;
  }

  void report(Problem problem) {
    report(problem, 0, "");
  }

  /** Reports a problem with money. */
  void report(Problem problem, long money, String explanation) {
    report(problem.of(), money, explanation);
  }

  void report(Cause cause, long money, String explanation) {
    if (!(isMuted && cause.problem().dependsOnStatus()) && isNew(cause.problem(), "")) {
      findings.add(cause, table, id(), explanation, money);
    }
  }

  void report(Problem problem, String column) {
    report(problem.of(), column);
  }

  void report(Cause cause, String column) {
    if (isNew(cause.problem(), column)) {
      Object value = values.get(column);
      Object shown = value instanceof Unreadable unreadable ? unreadable.text() : value;
      findings.add(cause, table, id(), column + " = " + shown);
    }
  }

  private boolean isNew(Problem problem, String column) {
    if (reported == null) {
      reported = new HashSet<>();
    }
    return reported.add(List.of(problem, column));
  }
}
