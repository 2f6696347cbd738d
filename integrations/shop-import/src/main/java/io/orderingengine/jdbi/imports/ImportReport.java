package io.orderingengine.jdbi.imports;

import io.orderingengine.audit.AuditReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of an import or a dry run: the problems found in the source data (findings) and their
 * solutions. {@link #toString} returns a readable report. Immutable.
 */
public final class ImportReport {
  private static final int EXAMPLES = 5;
  private static final String COUNTED = "%,12d %s";
  private static final String BELOW = "             ";

  private final Map<String, Long> rows;
  private final Map<String, Long> words;
  private final List<String> assumptions;
  private final List<FindingCollector.FindingGroup> groups;
  private final @Nullable AuditReport audit;

  /**
   * Creates a report.
   *
   * @param rows the number of rows read from each table
   * @param words the interpretation of each status value, with its number of occurrences
   * @param groups the findings grouped by cause, in display order
   */
  ImportReport(
      Map<String, Long> rows,
      Map<String, Long> words,
      List<String> assumptions,
      List<FindingCollector.FindingGroup> groups,
      @Nullable AuditReport audit) {
    this.rows = Collections.unmodifiableMap(rows);
    this.words = Collections.unmodifiableMap(words);
    this.assumptions = List.copyOf(assumptions);
    this.groups = List.copyOf(groups);
    this.audit = audit;
  }

  /**
   * Returns whether the shop can be copied. Returns false if any {@linkplain ImportFinding#isOpen()
   * unresolved finding} blocks the copy.
   */
  public boolean isReady() {
    return groups.stream().noneMatch(group -> group.isOpen);
  }

  /**
   * Returns up to 1,000 findings per {@linkplain ImportFinding#problem() problem}. Findings that
   * block the copy come first. To receive every finding, use {@link ShopImport#onFinding}.
   */
  public List<ImportFinding> findings() {
    return groups.stream().flatMap(group -> group.first.stream()).toList();
  }

  /** Returns the audit of the copied shop, or null if nothing was copied. */
  public @Nullable AuditReport audit() {
    return audit;
  }

  @Override
  public String toString() {
    List<String> lines = new ArrayList<>();
    lines.add(
        isReady()
            ? "Every row can be copied."
            : "Nothing can be copied yet: there is something to decide.");
    if (!isReady()) {
      lines.add("Answer from the top: the first answers often settle the others.");
    }
    add("To decide first", groups(true), lines);
    add("Rows that do not fit, and what becomes of them", groups(false), lines);
    add("Assumptions", assumptions.stream().map(each -> "  " + each), lines);
    add(
        "How statuses are understood",
        words.entrySet().stream().map(word -> COUNTED.formatted(word.getValue(), word.getKey())),
        lines);
    add(
        "Rows",
        rows.entrySet().stream().map(row -> COUNTED.formatted(row.getValue(), row.getKey())),
        lines);
    if (audit != null) {
      String result = audit.isClean() ? "everything adds up" : audit.drifts().toString();
      lines.add("");
      lines.add("The audit read %,d rows: %s.".formatted(audit.rows(), result));
    }
    return String.join(System.lineSeparator(), lines);
  }

  private static void add(String title, Stream<String> section, List<String> lines) {
    List<String> all = section.toList();
    if (!all.isEmpty()) {
      lines.add("");
      lines.add(title + ":");
      lines.addAll(all);
    }
  }

  private Stream<String> groups(boolean open) {
    return groups.stream().filter(group -> group.isOpen == open).flatMap(ImportReport::lines);
  }

  /**
   * Returns the report lines for findings with the same cause. The lines show the number of
   * findings, their description, the solution, and a few example rows.
   */
  private static Stream<String> lines(FindingCollector.FindingGroup group) {
    String examples =
        group.first.stream()
            .limit(EXAMPLES)
            .map(each -> each.value().isEmpty() ? each.row() : each.row() + " " + each.value())
            .collect(Collectors.joining(", "));
    String more = group.count > EXAMPLES ? ", …" : "";
    return Stream.of(
        COUNTED.formatted(group.count, group.text()),
        BELOW + "→ " + group.solution(),
        BELOW + examples + more);
  }
}
