package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.user.UserId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the deprecated methods that cancel unpaid orders and delete idempotency keys. */
abstract class DeprecatedJobsContract extends StoreContract {
  @Test
  void cancellingAsUnpaidIsRejectedIfOrderIsPaidOrCancelledOrShipped() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId unpaid = engine.orders().place(cart(ada, red, 2)).orElseThrow().id();
    OrderId paid = engine.orders().place(cart(ada, red, 1)).orElseThrow().id();
    engine.orders().pay(paid).orElseThrow();

    assertThat(engine.orders().cancelUnpaid(unpaid).orElseThrow().status())
        .isEqualTo(OrderStatus.CANCELLED);
    assertRejected(
        () -> engine.orders().cancelUnpaid(paid), new NotCancellable(paid, OrderStatus.PAID));
    assertRejected(
        () -> engine.orders().cancelUnpaid(unpaid),
        new NotCancellable(unpaid, OrderStatus.CANCELLED));
    assertThat(stock(red)).isEqualTo(4);
    assertThat(balance(ada)).isEqualTo(90);

    OrderId shipped = engine.orders().place(cart(ada, red, 1)).orElseThrow().id();
    engine.orders().acceptUnpaid(shipped).orElseThrow();
    engine.orders().ship(shipped).orElseThrow();
    assertRejected(() -> engine.orders().cancelUnpaid(shipped), new AlreadyShipped(shipped, START));
  }

  @Test
  void concurrentPaymentAndCancellationCannotBothSucceed() {
    UserId ada = user(1_000);
    ProductOptionId red = option(10, 100);
    for (int i = 0; i < 20; i++) {
      OrderId order = engine.orders().place(cart(ada, red, 1)).orElseThrow().id();
      List<Boolean> accepted =
          ConcurrentCallers.run(
              2,
              caller ->
                  (caller == 0 ? engine.orders().pay(order) : engine.orders().cancelUnpaid(order))
                      .isAccepted());
      assertThat(accepted).as("paid, cancelled").containsExactlyInAnyOrder(true, false);
    }
  }

  @Test
  void unpaidOrdersExpireInBatchesOldestFirst() {
    Checkout cart = cart(user(0), option(10, 5), 1);
    OrderId oldest = engine.orders().place(cart).orElseThrow().id();
    clock.advance(Duration.ofSeconds(1));
    engine.orders().place(cart).orElseThrow();
    clock.advance(UNPAID_FOR);
    assertThat(engine.orders().expireUnpaid(1)).isOne();
    assertThat(engine.orders().find(oldest).orElseThrow().status())
        .isEqualTo(OrderStatus.CANCELLED);
    assertThat(engine.orders().expireUnpaid(10)).isOne();
    assertThat(engine.orders().expireUnpaid(10)).isZero();
  }

  @Test
  void idempotencyKeysAreDeletedInBatchesOldestFirst() {
    UserId ada = user(100);
    Checkout cart = cart(ada, option(10, 5), 1);
    for (String key : List.of("a", "b", "c")) {
      engine.orders().checkout(cart, key).orElseThrow();
      clock.advance(Duration.ofDays(1));
    }
    assertThat(engine.forgetKeys(Duration.ofHours(30), 1)).isOne();
    assertThat(engine.orders().forUser(ada).findByKey("a")).isEmpty();
    assertThat(engine.orders().forUser(ada).findByKey("b")).isPresent();
    assertThat(engine.forgetKeys(Duration.ofHours(30), 9)).isOne();
  }

  @Test
  @SuppressWarnings("NullAway")
  void invalidArgumentsAreRejectedWithFieldName() {
    OrderId order = OrderId.of(1);
    assertBadArgument(() -> engine.orders().expireUnpaid(0), "max", "0");
    assertBadArgument(() -> engine.orders().expireUnpaid(1_001), "max", "1001");
    assertBadArgument(() -> engine.orders().confirmPayment(order, null), "reference", "null");
    assertBadArgument(() -> engine.orders().confirmPayment(order, "r", null), "amount", "null");
  }
}
