package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.Problem.Cause;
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
 * Collects findings, grouped by cause. Counts all of them, and keeps the first ones of each cause.
 */
final class Findings {
  /** Problems that are listed first, because they cause other questions. */
  private static final List<Problem> FIRST =
      List.of(
          Problem.FRACTION,
          Problem.UNKNOWN_WORD,
          Problem.UNREAD_COLUMN,
          Problem.LEFT_OUT,
          Problem.SEVERAL_READINGS);

  private static final int KEPT = 1_000;
  private static final int SHOWN = 60;

  /** Limits memory use when a status column turns out to hold free text. */
  private static final int MAX_CAUSES = 200;

  private final Map<Cause, Kind> kinds = new LinkedHashMap<>();
  private final Set<String> accepted;
  private final int decimals;
  private final Consumer<ImportFinding> reader;
  private @Nullable String sample;
  private boolean hasFractions;

  /** All findings with one cause. */
  final class Kind {
    final Cause cause;
    final boolean isOpen;
    final List<ImportFinding> first = new ArrayList<>();
    long count;

    /** The total amount affected, in the smallest unit. */
    BigDecimal money = BigDecimal.ZERO;

    Kind(Cause cause, boolean isOpen) {
      this.cause = cause;
      this.isOpen = isOpen;
    }

    /** Returns the cause, with the total amount affected. */
    String text() {
      return cause.text() + (money.signum() == 0 ? "" : " (" + money(money) + " in all)");
    }

    /** Returns what the import does about these findings, or what the application has to do. */
    String solution() {
      return solution(money);
    }

    private String solution(BigDecimal about) {
      Problem problem = cause.problem();
      if (problem.otherwise() == null) {
        return cause.answer();
      }
      String otherwise = problem.otherwise().replace("{}", money(about));
      return isOpen
          ? "%s, or accept(\"%s\"): %s".formatted(cause.answer(), cause.name(), otherwise)
          : otherwise;
    }
  }

  /**
   * @param accepted the questions for which the application has accepted the import's default
   * @param decimals the number of decimal places in amounts
   */
  Findings(Set<String> accepted, int decimals, Consumer<ImportFinding> reader) {
    this.accepted = accepted;
    this.decimals = decimals;
    this.reader = reader;
  }

  void add(Problem problem, Table<?> table, long id) {
    add(problem.of(), table, id, "", 0);
  }

  void add(Cause cause, Table<?> table, long id, String value) {
    add(cause, table, id, value, 0);
  }

  /**
   * @param value a column with its value, or an empty string
   * @param money the amount affected, in the smallest unit
   */
  void add(Cause cause, Table<?> table, long id, String value, long money) {
    add(cause, table + " " + id, value, money);
  }

  /**
   * @param row names the affected row or table
   */
  void add(Cause cause, String row, String value, long money) {
    Kind kind = kinds.size() < MAX_CAUSES ? kinds.computeIfAbsent(cause, this::kind) : like(cause);
    String text = value.replaceAll("\\p{Cntrl}", " ");
    var finding =
        new ImportFinding(
            row,
            text.length() > SHOWN ? text.substring(0, SHOWN) + "…" : text,
            cause.text(),
            kind.solution(BigDecimal.valueOf(money)),
            kind.isOpen);
    kind.count++;
    kind.money = kind.money.add(BigDecimal.valueOf(money));
    if (kind.first.size() < KEPT) {
      kind.first.add(finding);
    }
    reader.accept(finding);
  }

  private Kind kind(Cause cause) {
    return new Kind(cause, cause.problem().isQuestion() && !isAccepted(cause));
  }

  /**
   * Whether a cause is accepted. A problem's name without a table or column accepts only the first
   * cause of that problem.
   */
  private boolean isAccepted(Cause cause) {
    return accepted.contains(cause.name())
        || (accepted.contains(cause.problem().name())
            && kinds.keySet().stream().noneMatch(each -> each.problem() == cause.problem()));
  }

  /** Returns the kind for this cause or, failing that, an existing kind with the same problem. */
  private Kind like(Cause cause) {
    Kind kind = kinds.get(cause);
    return kind != null
        ? kind
        : kinds.values().stream()
            .filter(each -> each.cause.problem() == cause.problem())
            .findFirst()
            .orElseGet(() -> kinds.computeIfAbsent(cause, this::kind));
  }

  /** Formats an amount, given in the smallest unit, with the shop's decimal places. */
  String money(long amount) {
    return money(BigDecimal.valueOf(amount));
  }

  private String money(BigDecimal amount) {
    return ("%,." + decimals + "f").formatted(amount.movePointLeft(decimals));
  }

  /** Remembers one example of how an amount was converted, preferably one with decimals. */
  void sample(BigDecimal amount, long copied) {
    boolean hasFraction = amount.stripTrailingZeros().scale() > 0;
    if (sample == null || (hasFraction && !hasFractions)) {
      sample = amount + " is copied as " + copied;
      hasFractions |= hasFraction;
    }
  }

  /** Returns an example of an old amount and its copied value, or null if there is none. */
  @Nullable String sample() {
    return sample;
  }

  boolean hasFractions() {
    return hasFractions;
  }

  /**
   * Returns the findings by cause: open questions first, then by {@link #FIRST}, then by amount.
   */
  List<Kind> kinds() {
    return kinds.values().stream()
        .sorted(
            Comparator.comparing((Kind kind) -> !kind.isOpen)
                .thenComparing(kind -> !FIRST.contains(kind.cause.problem()))
                .thenComparing(kind -> FIRST.indexOf(kind.cause.problem()))
                .thenComparing(kind -> kind.money.negate())
                .thenComparing(kind -> kind.cause.problem()))
        .toList();
  }
}
