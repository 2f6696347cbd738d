package io.orderingengine.upgrade;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rows that a rollback to version 12 has left in orders with reductions. */
@Tag("everything")
class ReductionsAfterUpgradeTest {
  private final DataSource database = DatabaseKind.H2.newDatabase();

  @Test
  void reductionThatVersion12DidNotDeductIsDeductedLaterOrAudited() {
    Map<String, Order> reduced = new HashMap<>();
    try (OrderingEngine engine = open(database)) {
      UserId ada =
          engine
              .users()
              .register(NewUser.named("Ada").openingBalance(Money.of(99_000)))
              .orElseThrow()
              .id();
      ProductOptionId mug =
          engine
              .catalog()
              .add(NewProduct.named("Mug", Money.of(1_000), 99))
              .orElseThrow()
              .onlyOption()
              .id();
      Checkout cart =
          Checkout.by(ada)
              .item(mug, 2)
              .addFee(Money.of(500))
              .tax(TaxRates.percentIncluded(25).percentForFee(0));
      for (String name : List.of("cancelled", "one", "both")) {
        Order order = engine.orders().checkout(cart.externalId(name)).orElseThrow();
        engine
            .orders()
            .grantRefund(order.id(), NewRefund.empty().addReduction(mug, Money.of(200)), name)
            .orElseThrow();
        reduced.put(name, order);
      }
      engine
          .orders()
          .grantRefund(
              engine.orders().checkout(cart).orElseThrow().id(),
              NewRefund.empty().item(ReturnedItem.toStock(mug, 1)).remainingFee(),
              "fee")
          .orElseThrow();
    }

    Release.VERSION_12.run(FinishOrders.class, database);

    try (OrderingEngine engine = open(database)) {
      Function<String, OrderDetails> details =
          name -> engine.orders().details(reduced.get(name).id()).orElseThrow();
      assertThat(details.apply("cancelled").creditNotes())
          .map(note -> note.amount() + "/" + note.tax().tax())
          .containsExactly("200/40", "2300/360");
      assertThat(details.apply("one").lines().get(0).refundable()).isEqualTo(Money.of(800));
      assertThat(details.apply("both").order().refundedAmount()).isEqualTo(Money.of(2_200));
      assertThat(engine.audit().drifts())
          .containsExactly(
              new Drift(
                  "undeducted reduction of order item",
                  reduced.get("both").items().get(0).id(),
                  200,
                  0));
    }
  }

  private static OrderingEngine open(DataSource database) {
    Schema.in(database).migrate();
    return AnyRelease.builder().store(JdbiStore.of(database).build()).events(true).build();
  }

  /** Cancels an order and takes units of two others back. */
  public static final class FinishOrders implements Function<DataSource, List<String>> {
    @Override
    public List<String> apply(DataSource database) {
      try (OrderingEngine engine = open(database)) {

        Orders orders = engine.orders();
        orders.cancel(orders.findByExternalId("cancelled").orElseThrow().id()).orElseThrow();
        Map.of("one", 1, "both", 2)
            .forEach(
                (name, units) -> {
                  Order order = orders.findByExternalId(name).orElseThrow();
                  RenamedCalls.refundItems(
                          orders,
                          order.id(),
                          List.of(ReturnedItem.toStock(order.items().get(0).optionId(), units)),
                          newKey())
                      .orElseThrow();
                });
        return List.of();
      }
    }
  }
}
