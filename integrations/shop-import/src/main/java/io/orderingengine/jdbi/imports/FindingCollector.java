package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.ImportProblem.Cause;
import io.orderingengine.spi.Table;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the import's findings, grouped by cause. All findings are counted, but only the first
 * 1,000 per cause are kept.
 */
final class FindingCollector {
  /** The problems that are listed first, because resolving them often resolves other problems. */
  private static final List<ImportProblem> LISTED_FIRST =
      List.of(
          ImportProblem.FRACTION,
          ImportProblem.DECIMALS_UNKNOWN,
          ImportProblem.ZONE_UNKNOWN,
          ImportProblem.UNKNOWN_WORD,
          ImportProblem.UNREAD_COLUMN,
          ImportProblem.LEFT_OUT,
          ImportProblem.SEVERAL_READINGS);

  private static final int MAX_KEPT_PER_CAUSE = 1_000;
  private static final int MAX_VALUE_LENGTH = 60;

  /**
   * The maximum number of distinct causes, which limits memory use if a status column holds free
   * text.
   */
  private static final int MAX_CAUSES = 200;

  private final Map<Cause, FindingGroup> groups = new LinkedHashMap<>();
  private final Set<String> accepted;
  private final int decimals;
  private final Consumer<ImportFinding> listener;
  private @Nullable String sample;
  private boolean hasFractions;

  /** An example from each amount column that can have decimals, by table and column. */
  private final Map<List<String>, BigDecimal> decimalColumns = new LinkedHashMap<>();

  /** The table and the column of the first time that has no zone, or nothing. */
  private List<String> localTime = List.of();

  /** The findings that share one cause. */
  final class FindingGroup {
    final Cause cause;
    final boolean isOpen;
    final List<ImportFinding> first = new ArrayList<>();
    long count;

    /** The total amount affected, in minor units. */
    BigDecimal money = BigDecimal.ZERO;

    FindingGroup(Cause cause, boolean isOpen) {
      this.cause = cause;
      this.isOpen = isOpen;
    }

    /** Returns the description of the cause, with the total amount affected. */
    String text() {
      return cause.text() + (money.signum() == 0 ? "" : " (" + money(money) + " in all)");
    }

    /** Returns how the import handles these findings, or what the user must do to resolve them. */
    String solution() {
      return solution(money);
    }

    private String solution(BigDecimal about) {
      ImportProblem problem = cause.problem();
      if (problem.defaultHandling() == null) {
        return cause.answer();
      }
      String otherwise = problem.defaultHandling().replace("{}", money(about));
      return isOpen
          ? "%s, or accept(\"%s\"): %s".formatted(cause.answer(), cause.name(), otherwise)
          : otherwise;
    }
  }

  /**
   * Creates a collector.
   *
   * @param accepted the names of the problems for which the user has accepted the default handling
   * @param decimals the number of decimal places in amounts
   */
  FindingCollector(Set<String> accepted, int decimals, Consumer<ImportFinding> listener) {
    this.accepted = accepted;
    this.decimals = decimals;
    this.listener = listener;
  }

  void add(ImportProblem problem, Table<?> table, String id) {
    add(problem.of(), table, id, "", 0);
  }

  void add(Cause cause, Table<?> table, String id, String value) {
    add(cause, table, id, value, 0);
  }

  /**
   * Records a finding about a row.
   *
   * @param id the row's id in the source shop
   * @param value the column and its value, or ""
   * @param money the amount affected, in minor units
   */
  void add(Cause cause, Table<?> table, String id, String value, long money) {
    add(cause, table + " " + id.strip().replaceAll("\\p{Cntrl}", " "), value, money);
  }

  /**
   * Records a finding.
   *
   * @param row a description of the affected row or table
   */
  void add(Cause cause, String row, String value, long money) {
    FindingGroup group =
        groups.size() < MAX_CAUSES
            ? groups.computeIfAbsent(cause, this::newGroup)
            : closestGroup(cause);
    String text = value.replaceAll("\\p{Cntrl}", " ");
    var finding =
        new ImportFinding(
            row,
            text.length() > MAX_VALUE_LENGTH ? text.substring(0, MAX_VALUE_LENGTH) + "…" : text,
            cause.text(),
            group.solution(BigDecimal.valueOf(money)),
            group.isOpen);
    group.count++;
    group.money = group.money.add(BigDecimal.valueOf(money));
    if (group.first.size() < MAX_KEPT_PER_CAUSE) {
      group.first.add(finding);
    }
    listener.accept(finding);
  }

  private FindingGroup newGroup(Cause cause) {
    return new FindingGroup(cause, cause.problem().isQuestion() && !isAccepted(cause));
  }

  /**
   * Returns whether the user has accepted the default handling for a cause. If the user accepted a
   * problem without naming a table or column, the acceptance applies only to the first cause found
   * for that problem.
   */
  private boolean isAccepted(Cause cause) {
    return accepted.contains(cause.name())
        || (accepted.contains(cause.problem().name())
            && groups.keySet().stream().noneMatch(each -> each.problem() == cause.problem()));
  }

  /**
   * Returns the group for {@code cause}. If that group does not exist, prefers an existing group
   * with the same problem to creating a group. Used after the maximum number of causes is reached.
   */
  private FindingGroup closestGroup(Cause cause) {
    FindingGroup group = groups.get(cause);
    return group != null
        ? group
        : groups.values().stream()
            .filter(each -> each.cause.problem() == cause.problem())
            .findFirst()
            .orElseGet(() -> groups.computeIfAbsent(cause, this::newGroup));
  }

  /** Formats an amount in minor units with the shop's decimal places. */
  String money(long amount) {
    return money(BigDecimal.valueOf(amount));
  }

  private String money(BigDecimal amount) {
    return ("%,." + decimals + "f").formatted(amount.movePointLeft(decimals));
  }

  /** Stores one converted amount as an example for the report. Prefers an amount with decimals. */
  void sample(BigDecimal amount, long copied) {
    boolean hasFraction = amount.stripTrailingZeros().scale() > 0;
    if (sample == null || (hasFraction && !hasFractions)) {
      sample = amount + " is copied as " + copied;
      hasFractions |= hasFraction;
    }
  }

  /** Notes an amount from a column that can have decimals. */
  void sampleDecimal(Table<?> table, String column, BigDecimal amount) {
    decimalColumns.putIfAbsent(List.of(table.name(), column), amount);
  }

  /** Asks for the unit of the columns that can have decimals, unless a fraction has done so. */
  void askForDecimals() {
    if (!hasFractions) {
      decimalColumns.forEach(
          (name, amount) ->
              add(
                  ImportProblem.DECIMALS_UNKNOWN.of(),
                  "table " + name.get(0),
                  name.get(1) + " = " + amount.toPlainString(),
                  0));
    }
  }

  /** Notes a column that has a time without a zone. */
  void noteLocalTime(Table<?> table, String column) {
    if (localTime.isEmpty()) {
      localTime = List.of(table.name(), column);
    }
  }

  void askForZone() {
    if (!localTime.isEmpty()) {
      add(ImportProblem.ZONE_UNKNOWN.of(), "table " + localTime.get(0), localTime.get(1), 0);
    }
  }

  /** Returns an example of a source amount and its copied value, or null if there is none. */
  @Nullable String sample() {
    return sample;
  }

  boolean hasFractions() {
    return hasFractions;
  }

  /**
   * Returns the groups in display order: unresolved blocking problems first, then the problems in
   * {@link #LISTED_FIRST}, then by descending amount.
   */
  List<FindingGroup> groups() {
    return groups.values().stream()
        .sorted(
            Comparator.comparing((FindingGroup group) -> !group.isOpen)
                .thenComparing(group -> !LISTED_FIRST.contains(group.cause.problem()))
                .thenComparing(group -> LISTED_FIRST.indexOf(group.cause.problem()))
                .thenComparing(group -> group.money.negate())
                .thenComparing(group -> group.cause.problem()))
        .toList();
  }
}
