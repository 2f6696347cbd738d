package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Follows the manual's advice on a dashboard refund, in a shop with {@code sharedRefunds}. */
final class SharedRefundsAdviceTest {
  private static final Money GOODWILL = Money.of(2_000);

  private final TestShop shop = TestShop.open(builder -> builder.sharedRefunds(true));
  private final Orders orders = shop.engine().orders();
  private final Payments payments = shop.engine().payments();
  private final User ada = shop.user("Ada", 5_000);
  private final ProductOptionId tableId = shop.product("Table", 11_900, 1).id();
  private final OrderId orderId;

  SharedRefundsAdviceTest() {
    Checkout cart =
        Checkout.by(ada.id())
            .item(tableId, 1)
            .item(shop.product("Lamp", 4_875, 1).id(), 1)
            .fromBalance(Money.of(5_000));
    orderId = orders.place(cart).orElseThrow().id();
    payments.record(orderId, PaymentEvent.received("pi", Money.of(11_775))).orElseThrow();
    orders.ship(orderId).orElseThrow();
    payments.record(orderId, PaymentEvent.refunded("pi", "re", GOODWILL)).orElseThrow();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @Test
  void repeatingAtOnceAddsTheBalancesShare() {
    orders.refundGoodwill(orderId, GOODWILL, "again").orElseThrow();

    assertThat(received()).isEqualTo(2_597);
  }

  @Test
  void repeatingWhatAReturnWithheldGivesTheRightSum() {
    NewRefund table = NewRefund.empty().item(ReturnedItem.toStock(tableId, 1));
    Refund refund = orders.grantRefund(orderId, table, "return").orElseThrow();
    assertThat(received()).isEqualTo(11_900);

    orders.refundGoodwill(orderId, refund.alreadyReturned(), "again").orElseThrow();

    assertThat(received()).isEqualTo(11_900 + GOODWILL.amount());
  }

  /** Returns what Ada gets from the dashboard, from the engine's refunds, and in her balance. */
  private long received() {
    long toCard =
        payments.pendingRefunds(orderId).stream().mapToLong(each -> each.amount().amount()).sum();
    return GOODWILL.amount() + toCard + shop.balance(ada);
  }
}
