package io.orderingengine.contract.stock;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests physical stock counts. Each test starts with 5 mugs on the shelf: 1 in a paid order, 2 in
 * an unpaid order, and 2 available.
 */
@Tag("storage")
abstract class StockCountsContract extends StoreContract {
  private UserId ada;
  private ProductOptionId mug;
  private OrderId paid;
  private OrderId unpaid;

  @BeforeEach
  void fillShelf() {
    ada = user(100_000);
    mug = option(10, 6);
    engine.orders().ship(buy(1)).orElseThrow();
    paid = buy(1);
    unpaid = engine.orders().place(cart(ada, mug, 2)).orElseThrow().id();
  }

  private OrderId buy(long units) {
    return engine.orders().checkout(cart(ada, mug, units)).orElseThrow().id();
  }

  private StockLevel count(long units) {
    return engine.catalog().setStockOnHand(mug, units).orElseThrow();
  }

  private void assertLevel(long onHand, long reserved, long available, long shortage) {
    assertThat(engine.catalog().stockLevel(mug))
        .contains(new StockLevel(mug, onHand, reserved, available, shortage));
    assertThat(
            engine.catalog().stockHistory(mug, PageRequest.oldestFirst(1_000)).items().stream()
                .mapToLong(StockEntry::units)
                .sum())
        .as("sum of the history")
        .isEqualTo(available);
  }

  @Test
  void stockCountIncludesReservedUnits() {
    assertLevel(5, 3, 2, 0);
    assertThat(count(4)).isEqualTo(new StockLevel(mug, 4, 3, 1, 0));
    List<?> rows = rows();
    count(4);
    assertThat(rows()).as("rows after the same count").isEqualTo(rows);
    engine.orders().cancel(unpaid).orElseThrow();
    engine.orders().ship(paid).orElseThrow();
    assertLevel(3, 0, 3, 0);
    var unknown = ProductOptionId.of(999_999);
    assertThat(engine.catalog().stockLevel(unknown)).isEmpty();
    assertRejected(
        () -> engine.catalog().setStockOnHand(unknown, 1), new ProductOptionNotFound(unknown));
  }

  @Test
  void addedStockIsUsedToCoverShortageFirst() {
    assertThat(count(0)).isEqualTo(new StockLevel(mug, 0, 3, 0, 3));
    clock.advance(UNPAID_FOR);
    assertThat(expire(engine)).isEqualTo(1);
    assertLevel(0, 1, 0, 1);
    engine.catalog().adjustStock(mug, 5).orElseThrow();
    assertLevel(5, 1, 4, 0);
    count(0);
    engine
        .orders()
        .grantRefund(paid, NewRefund.empty().item(ReturnedItem.discarded(mug, 1)), newKey())
        .orElseThrow();
    assertLevel(0, 0, 0, 0);
  }

  @Test
  void stockOnHandIsNegativeAfterShippingMoreThanWasCounted() {
    count(0);
    engine.orders().ship(paid).orElseThrow();
    assertLevel(-1, 2, 0, 3);
    assertThat(count(4)).isEqualTo(new StockLevel(mug, 4, 2, 2, 0));
  }

  @Test
  void cancellationCanSkipRestocking() {
    Orders lost = engine.orders().withoutRestocking();
    lost.withReason("broken").cancel(paid, "c").orElseThrow();
    assertLevel(4, 2, 2, 0);
    assertThat(engine.catalog().stockHistory(mug, PageRequest.newestFirst(1)).items())
        .extracting(StockEntry::units, StockEntry::reason)
        .containsExactly(tuple(-1L, "broken"));
    assertRejected(() -> engine.orders().cancel(paid, "c"), new KeyReused("c"));
    count(0);
    lost.cancel(unpaid).orElseThrow();
    assertLevel(0, 0, 0, 0);
  }

  private void countWhile(long units, Runnable other) {
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(other);
    engine(interleaving, clock).catalog().setStockOnHand(mug, units).orElseThrow();
  }

  @Test
  void stockOnHandIsSetCorrectlyWhenOtherCommandsCommitFirst() {
    countWhile(9, () -> count(9));
    assertLevel(9, 3, 6, 0);
    countWhile(8, () -> buy(1));
    assertLevel(8, 4, 4, 0);
    countWhile(5, () -> buy(3));
    assertLevel(5, 7, 0, 2);
    count(8);
    countWhile(6, () -> engine.orders().cancel(unpaid).orElseThrow());
    assertLevel(6, 5, 1, 0);
  }

  @Test
  void stockCountRacingWithOrdersDoesNotCauseOverselling() {
    count(12);
    ConcurrentCallers.run(
        10,
        i -> {
          for (int round = 0; round < 4; round++) {
            if (i < 2) {
              count(12);
            } else {
              Outcome<Order> order = engine.orders().place(cart(ada, mug, 1));
              if (order.isAccepted() && round < 3) {
                engine.orders().cancel(order.orElseThrow().id()).orElseThrow();
              }
            }
          }
          return i;
        });
    reopen();
    assertLevel(12, 11, 1, 0);
  }
}
