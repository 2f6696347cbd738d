package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the advice of {@code Payments.writeOff} for a dashboard refund that counts as due. */
@ExtendWith(OrderingEngineExtension.class)
final class GoodwillAfterChargebackTest {
  private static final Money GOODWILL = Money.of(300);

  private final TestShop shop;
  private final OrderingEngine engine;
  private final User ada;
  private final ProductOptionId mug;

  GoodwillAfterChargebackTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    ada = shop.user("Ada", 1_000);
    mug = shop.product("Mug", 1_000, 3).id();
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "900, false", "1000, false", "1000, true"})
  void orderShipsOnceTheGoodwillIsGranted(long points, boolean isPaidAgainByCard) {
    OrderId order = chargedBack(points, 2_000);
    if (isPaidAgainByCard) {
      record(order, PaymentEvent.received("pi_2", Money.of(2_000)));
    } else {
      returnMugs(order, 2);
    }
    assertThat(find(order).toPay()).isEqualTo(GOODWILL);

    engine.orders().refundGoodwill(order, GOODWILL).orElseThrow();
    if (balance() > 1_000 - points) {
      engine.payments().collect(order, "goodwill").orElseThrow();
    }

    assertThat(find(order).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(balance()).isEqualTo(1_000 - points);
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();

    record(order, PaymentEvent.reinstated("pi_1", "dp_1", Money.of(2_000)));
    Money goods = Money.of(isPaidAgainByCard ? 3_000 : 1_000);
    assertThat(find(order).heldFromProviders().plus(find(order).heldFromBalance()))
        .as("what the shop keeps after winning the dispute")
        .isEqualTo(goods.minus(GOODWILL));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "1000, false", "1000, true"})
  void writeOffEndsTheOpenWork(long points, boolean isCancelled) {
    OrderId order = chargedBack(points, 3_000 - points);
    if (isCancelled) {
      engine.orders().cancel(order).orElseThrow();
    } else {
      returnMugs(order, 3);
    }
    assertThat(reversedOrders()).extracting(Order::toPay).containsExactly(GOODWILL);

    engine.payments().writeOff(order).orElseThrow();

    assertThat(reversedOrders()).isEmpty();
    assertThat(balance()).isEqualTo(1_000);
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
  }

  private OrderId chargedBack(long points, long chargeback) {
    Checkout cart = Checkout.by(ada.id()).item(mug, 3).fromBalance(Money.of(points));
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    record(order, PaymentEvent.received("pi_1", Money.of(3_000 - points)));
    record(order, PaymentEvent.refunded("pi_1", "re_1", GOODWILL));
    record(order, PaymentEvent.reversed("pi_1", "dp_1", Money.of(chargeback)));
    return order;
  }

  private void record(OrderId order, PaymentEvent event) {
    engine.payments().record(order, event).orElseThrow();
  }

  private void returnMugs(OrderId order, int units) {
    engine
        .orders()
        .grantRefund(
            order,
            NewRefund.empty().item(ReturnedItem.toStock(mug, units)),
            UUID.randomUUID().toString())
        .orElseThrow();
  }

  private Order find(OrderId order) {
    return engine.orders().find(order).orElseThrow();
  }

  private long balance() {
    return shop.balance(ada);
  }

  private List<Order> reversedOrders() {
    return engine.reports().reversedOrders(PageRequest.newestFirst(9)).items();
  }
}
