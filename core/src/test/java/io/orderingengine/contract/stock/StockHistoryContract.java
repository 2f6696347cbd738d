package io.orderingengine.contract.stock;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code setStock}, and the order ids and reasons that stock and balance histories record.
 */
@Tag("storage")
abstract class StockHistoryContract extends StoreContract {
  private List<StockEntry> history(ProductOptionId option) {
    return Page.stream(
            PageRequest.oldestFirst(2), page -> engine.catalog().stockHistory(option, page))
        .toList();
  }

  @Test
  void stockHistoryIncludesOrderIdsAndReasons() {
    UserId ada = user(1_000);
    ProductOptionId red = option(10, 5);
    option(10, 9);
    clock.advance(Duration.ofSeconds(1));
    OrderId first = engine.orders().checkout(cart(ada, red, 2)).orElseThrow().id();
    clock.advance(Duration.ofSeconds(1));
    OrderId second = engine.orders().checkout(cart(ada, red, 3)).orElseThrow().id();
    clock.advance(Duration.ofSeconds(1));
    engine
        .orders()
        .grantRefund(
            second,
            NewRefund.empty()
                .items(List.of(ReturnedItem.toStock(red, 1), ReturnedItem.discarded(red, 1))),
            newKey())
        .orElseThrow();
    clock.advance(Duration.ofSeconds(1));
    engine.orders().cancel(first).orElseThrow();
    clock.advance(Duration.ofSeconds(1));
    Catalog broken = engine.catalog().withReason("broken in the warehouse");
    broken.adjustStock(red, -1).orElseThrow();
    reopen();

    List<StockEntry> entries = history(red);
    assertThat(entries).extracting(StockEntry::units).containsExactly(5L, -2L, -3L, 1L, 2L, -1L);
    assertThat(entries)
        .extracting(StockEntry::orderId)
        .containsExactly(null, first.value(), second.value(), second.value(), first.value(), null);
    assertThat(entries)
        .extracting(StockEntry::reason)
        .containsExactly(null, null, null, null, null, "broken in the warehouse");
    assertThat(entries)
        .extracting(StockEntry::createdAt)
        .containsExactlyElementsOf(IntStream.range(0, 6).mapToObj(START::plusSeconds).toList());
    assertThat(entries.stream().mapToLong(StockEntry::units).sum()).isEqualTo(stock(red));

    List<StockEntry> down = new ArrayList<>(entries);
    Collections.reverse(down);
    assertThat(engine.catalog().stockHistory(red, PageRequest.newestFirst(9)).items())
        .isEqualTo(down);
    ProductOptionId unknown = ProductOptionId.of(Long.MAX_VALUE);
    assertThat(engine.catalog().stockHistory(unknown, PageRequest.newestFirst(9)).items())
        .isEmpty();
  }

  @Test
  void balanceHistoryIncludesReasons() {
    UserId ada = user(10);
    engine.balances().withReason("ticket 4711").topUp(ada, Money.of(5), "key").orElseThrow();
    engine.balances().withReason("said twice").topUp(ada, Money.of(5), "key").orElseThrow();
    engine.balances().withReason("cash").withdraw(ada, Money.of(2)).orElseThrow();
    engine.balances().topUp(ada, Money.of(1)).orElseThrow();
    reopen();
    assertThat(engine.balances().history(ada, PageRequest.oldestFirst(9)).items())
        .extracting(BalanceEntry::reason)
        .containsExactly(null, "ticket 4711", "cash", null);
    assertBadArgument(() -> engine.balances().withReason(""), "reason", "blank");
    assertBadArgument(() -> engine.catalog().withReason("x".repeat(256)), "reason", "255");
  }

  @Test
  void settingStockRecordsChangeFromOldStockInHistory() {
    ProductOptionId red = option(10, 5);
    Catalog catalog = engine.catalog();
    assertThat(catalog.compareAndSetStock(red, 5, 12).orElseThrow().stock()).isEqualTo(12);
    assertThat(catalog.compareAndSetStock(red, 12, 12).orElseThrow().stock()).isEqualTo(12);
    assertThat(catalog.compareAndSetStock(red, 12, 0).orElseThrow().stock()).isZero();
    catalog.adjustStock(red, 3).orElseThrow();
    assertThat(history(red)).extracting(StockEntry::units).containsExactly(5L, 7L, -12L, 3L);
    ProductOptionId unknown = ProductOptionId.of(Long.MAX_VALUE);
    assertRejected(
        () -> catalog.compareAndSetStock(unknown, 0, 1), new ProductOptionNotFound(unknown));
    assertBadArgument(() -> catalog.compareAndSetStock(red, 3, -1), "units", "-1");
    assertBadArgument(
        () -> catalog.compareAndSetStock(red, 3, NewProductOption.MAX_STOCK + 1),
        "units",
        "1000000000000001");
  }
}
