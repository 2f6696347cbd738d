package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TooManyChanges;
import io.orderingengine.order.UserOrders;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the limit on a customer's changes of one order, and the ways out of it. */
class CustomerChangesTest {
  private final OrderingEngine engine =
      OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build();
  private final UserId ada =
      engine
          .users()
          .register(NewUser.named("Ada").openingBalance(Money.of(100)))
          .orElseThrow()
          .id();
  private final UserOrders own = engine.orders().forUser(ada);
  private OrderId order;

  @BeforeEach
  void useUpTheChanges() {
    var mug = engine.catalog().add(NewProduct.named("Mug", Money.of(9), 1)).orElseThrow();
    order =
        engine.orders().place(Checkout.by(ada).item(mug.onlyOption().id(), 1)).orElseThrow().id();
    for (int i = 0; i < UserOrders.MAX_CHANGES; i++) {
      own.payFromBalance(order, Money.of(1 + i % 2)).orElseThrow();
    }
  }

  @AfterEach
  void audit() {
    try (engine) {
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @Test
  void furtherChangesAreRejectedButRepeatsAndTheShopsAreNot() {
    Map<String, String> address = Map.of("address", "1 Main St");

    assertThat(List.of(own.payFromBalance(order, Money.of(1)), own.changeMetadata(order, address)))
        .allSatisfy(outcome -> assertThat(outcome.rejection()).contains(new TooManyChanges(order)));
    assertThat(engine.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(98));
    assertThat(own.payFromBalance(order, Money.of(2)).isAccepted()).isTrue();
    assertThat(engine.orders().changeMetadata(order, address).isAccepted()).isTrue();
  }

  @Test
  void customerCanStillPayInFullAndCancel() {
    assertThat(own.pay(order).orElseThrow().status()).isEqualTo(OrderStatus.PAID);
    assertThat(own.cancel(order).orElseThrow().status()).isEqualTo(OrderStatus.CANCELLED);
  }
}
