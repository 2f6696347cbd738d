package io.orderingengine.spring.console.internal.report;

import io.orderingengine.report.SalesFigures;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The figures of the sales by product, on the page and in the export. The revenue comes first, so
 * that a phone shows it.
 *
 * @param hasTax false in a shop without tax rates, where zero would read as tax-free
 */
record SalesColumns(boolean hasTax) {
  private static final List<Column> ALL =
      List.of(
          new Column(Message.REVENUE, SalesFigures::gross),
          new Column(Message.UNITS_SOLD, SalesFigures::unitsSold),
          new Column(Message.UNITS_RETURNED, SalesFigures::unitsReturned),
          new Column(Message.SALES, SalesFigures::sales),
          new Column(Message.REFUNDS, SalesFigures::refunds),
          new Column(Message.LOSSES, SalesFigures::losses),
          new Column(Message.REVENUE_TAX, SalesFigures::tax),
          new Column(Message.NET_WITHOUT_TAX, SalesFigures::net));

  private static final Set<Message> ABOUT_TAX =
      Set.of(Message.REVENUE_TAX, Message.NET_WITHOUT_TAX);

  private record Column(Message title, Function<SalesFigures, Object> cell) {}

  private Stream<Column> shown() {
    return ALL.stream().filter(column -> hasTax || !ABOUT_TAX.contains(column.title()));
  }

  List<Message> titles(List<Message> labels) {
    return Stream.concat(labels.stream(), shown().map(Column::title)).toList();
  }

  List<@Nullable Object> row(List<? extends @Nullable Object> labels, SalesFigures figures) {
    List<@Nullable Object> cells = new ArrayList<>(labels);
    shown().forEach(column -> cells.add(column.cell().apply(figures)));
    return cells;
  }
}
