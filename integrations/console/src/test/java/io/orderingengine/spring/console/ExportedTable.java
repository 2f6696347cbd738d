package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;

/** A CSV export whose columns are read by their titles. */
record ExportedTable(List<List<String>> lines) {
  private static final Pattern CELL = Pattern.compile("(\"[^\"]*\"|[^,]*),");

  static ExportedTable of(ConsoleFixture shop, String address) throws Exception {
    return new ExportedTable(shop.page(address).lines().map(ExportedTable::cells).toList());
  }

  private static List<String> cells(String line) {
    return CELL.matcher(line + ",").results().map(cell -> cell.group(1).replace("\"", "")).toList();
  }

  List<String> column(String title) {
    assertThat(lines.get(0)).containsOnlyOnce(title);
    int index = lines.get(0).indexOf(title);
    return lines.stream().skip(1).map(row -> row.get(index)).toList();
  }

  /** Adds up a column of a shop without a currency. */
  long sum(String title) {
    return column(title).stream().filter(cell -> !cell.isEmpty()).mapToLong(Long::parseLong).sum();
  }
}
