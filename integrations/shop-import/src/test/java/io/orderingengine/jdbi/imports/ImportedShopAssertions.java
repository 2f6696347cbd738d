package io.orderingengine.jdbi.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Charges;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Asserts that an imported shop's order histories and totals are consistent with its orders. */
final class ImportedShopAssertions {
  private ImportedShopAssertions() {}

  static void assertAddUp(OrderingEngine engine) {
    Set<Integer> years = new TreeSet<>();
    Amounts held = Amounts.ZERO;
    long paid = 0;
    Charges charges = Charges.ZERO;
    for (Order order :
        Page.stream(
                PageRequest.oldestFirst(100), page -> engine.orders().page(OrderQuery.all(), page))
            .toList()) {
      List<OrderHistoryEntry> history = engine.orders().history(order.id());
      assertExplains(order, history);
      OrderAccount account = engine.orders().account(order.id()).orElseThrow();
      charges =
          charges.plus(
              new Charges(
                  account.collectedCharges(), account.refundedCharges(), account.unallocated()));
      assertThat(engine.orders().details(order.id()).orElseThrow().creditNotes())
          .as("refunds of %s", order.id())
          .noneMatch(refund -> refund.amount().isNegative());
      history.forEach(entry -> years.add(entry.time().atZone(ZoneOffset.UTC).getYear()));
      if (order.payment().paidAt() != null) {
        held = held.plus(held(order));
        paid++;
      }
    }
    Totals totals =
        years.stream().map(year -> totals(engine, year)).reduce(Totals.ZERO, Totals::plus);
    assertThat(totals.orders()).as("paid orders").isEqualTo(paid);
    assertThat(totals.revenue()).as("revenue of %s", totals).isEqualTo(held);
    assertThat(
            years.stream()
                .flatMap(year -> charges(engine, year))
                .reduce(Charges.ZERO, Charges::plus))
        .as("charges of all days")
        .isEqualTo(charges);
    List<TaxTotals> taxes = years.stream().flatMap(year -> taxes(engine, year)).toList();
    assertThat(taxes).as("an import guesses no rate").allMatch(row -> row.percent() == null);
    assertThat(taxes.stream().map(TaxTotals::gross).reduce(Money.ZERO, Money::plus))
        .as("revenue in %s", taxes)
        .isEqualTo(held.total());
  }

  static void assertBalancesAreReported(OrderingEngine engine, StoreQueries queries) {
    LocalDate day = LocalDate.of(9999, 1, 1);
    assertThat(engine.reports().balances(day, day, ZoneOffset.UTC).total().closing().amount())
        .as("all balances")
        .isEqualTo(
            queries.chunk(Table.BALANCES, 0, 1_000).stream().mapToLong(BalanceRow::balance).sum());
  }

  private static Stream<TaxTotals> taxes(OrderingEngine engine, int year) {
    return engine
        .reports()
        .taxes(LocalDate.of(year, 1, 1), LocalDate.of(year, 12, 31), ZoneOffset.UTC)
        .total()
        .stream();
  }

  private static Stream<Charges> charges(OrderingEngine engine, int year) {
    return engine
        .reports()
        .charges(LocalDate.of(year, 1, 1), LocalDate.of(year, 12, 31), ZoneOffset.UTC)
        .values()
        .stream();
  }

  private static void assertExplains(Order order, List<OrderHistoryEntry> history) {
    assertThat(history)
        .as("history of %s", order.id())
        .noneMatch(entry -> entry.type() == OrderHistoryType.UNEXPLAINED);
    assertThat(
            history.stream()
                .map(entry -> new Amounts(entry.balanceChange(), entry.providerChange()))
                .reduce(Amounts::plus))
        .as("sum of %s", history)
        .contains(held(order));
  }

  private static Amounts held(Order order) {
    return new Amounts(order.heldFromBalance(), order.heldFromProviders());
  }

  private static Totals totals(OrderingEngine engine, int year) {
    return engine
        .reports()
        .totals(LocalDate.of(year, 1, 1), LocalDate.of(year, 12, 31), ZoneOffset.UTC)
        .total();
  }
}
