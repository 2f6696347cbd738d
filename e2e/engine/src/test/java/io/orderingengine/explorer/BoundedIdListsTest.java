package io.orderingengine.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.OpenWork;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that reports and the audit pass a limited number of ids to the default queries. */
@Tag("everything")
final class BoundedIdListsTest {
  private static final Money PRICE = Money.of(10);
  private static final LocalDate DAY = LocalDate.of(2026, 3, 1);
  private static final int ORDERS = 1_010;

  private static OrderingEngine engine(OrderingStore store) {
    Instant now = DAY.atStartOfDay(ZoneOffset.UTC).toInstant();
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store)
        .clock(SettableClock.at(now))
        .build();
  }

  private static List<OrderId> placeOrders(OrderingEngine engine) {
    UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    ProductOptionId mug =
        engine
            .catalog()
            .add(NewProduct.named("Mug", PRICE, ORDERS))
            .orElseThrow()
            .onlyOption()
            .id();
    return Stream.generate(() -> engine.orders().place(Checkout.by(ada).item(mug, 1)))
        .limit(ORDERS)
        .map(placed -> placed.orElseThrow().id())
        .toList();
  }

  /** Returns a list that receives the size of each id list in later queries. */
  private static List<Integer> watch(DefaultQueriesStore store) {
    List<Integer> sizes = new ArrayList<>();
    store.beforeQuery =
        arguments ->
            arguments.stream()
                .filter(RowIds.class::isInstance)
                .forEach(ids -> sizes.add(((RowIds) ids).size()));
    return sizes;
  }

  @Test
  void reversedOrdersAreReadInChunks() {
    var store = new DefaultQueriesStore();
    try (OrderingEngine engine = engine(store)) {
      List<OrderId> orders = placeOrders(engine);
      for (OrderId order : orders) {
        String id = "pay" + order;
        engine.payments().record(order, PaymentEvent.received(id, PRICE)).orElseThrow();
        engine.payments().record(order, PaymentEvent.reversed(id, "d" + id, PRICE)).orElseThrow();
      }
      List<Integer> sizes = watch(store);

      assertThat(engine.reports().reversedOrders(PageRequest.newestFirst(2)).items())
          .map(Order::id)
          .containsExactly(orders.get(ORDERS - 1), orders.get(ORDERS - 2));
      assertThat(engine.reports().openWork().reversedOrders()).isEqualTo(OpenWork.MAX_COUNT);
      assertThat(sizes).isNotEmpty().allMatch(size -> size <= 1_000);
    }
  }

  @Test
  void ordersOfWaiversWithoutUnitsAreReadInChunks() {
    var store = new DefaultQueriesStore();
    try (OrderingEngine engine = engine(new WithoutRefundUnits(store))) {
      for (OrderId order : placeOrders(engine)) {
        engine.orders().waive(order, Money.of(1), "waive" + order).orElseThrow();
      }
      List<Integer> sizes = watch(store);

      assertThat(engine.reports().waived(DAY, DAY, ZoneOffset.UTC))
          .containsEntry(DAY, Money.of(ORDERS));
      assertThat(sizes).isNotEmpty().allMatch(size -> size <= 1_000);
    }
  }

  @Test
  void auditReadsTheOptionsOfACouponsOrdersInChunks() {
    var store = new DefaultQueriesStore();
    try (OrderingEngine engine = engine(store)) {
      var shop = ShopFixtures.over(engine);
      List<ProductId> excluded = List.of(shop.product("Gift card", 10, 1).productId());
      NewCoupon terms = NewCoupon.percent(10, 2).exceptProducts(excluded);
      CouponId coupon = engine.coupons().create(terms).orElseThrow().id();
      for (String name : List.of("Ada", "Bob")) {
        List<CheckoutItem> items =
            Stream.generate(() -> new CheckoutItem(shop.product("Mug", 10, 1).id(), 1))
                .limit(501)
                .toList();
        Checkout cart = Checkout.by(shop.user(name, 0).id()).items(items).claimCoupon(coupon);
        engine.orders().place(cart).orElseThrow();
      }
      List<Integer> sizes = watch(store);

      assertThat(engine.audit().drifts()).isEmpty();
      assertThat(sizes).isNotEmpty().allMatch(size -> size <= 1_000);
    }
  }

  /** Stores refunds without their units, like the rows from before schema version 7. */
  private static final class WithoutRefundUnits extends ForwardingStore {
    WithoutRefundUnits(OrderingStore store) {
      super(store);
    }

    @Override
    public void commit(Changes changes) {
      Changes stored = changes.withoutInserts(Table.REFUNDS);
      for (RefundRow row : changes.inserts(Table.REFUNDS)) {
        Object[] values =
            Table.REFUNDS.columns().stream()
                .map(column -> column.name().equals("units") ? null : column.get(row))
                .toArray();
        stored = stored.with(Table.REFUNDS, Table.REFUNDS.row(values));
      }
      super.commit(stored);
    }
  }
}
