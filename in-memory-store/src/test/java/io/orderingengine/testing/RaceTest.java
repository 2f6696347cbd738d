package io.orderingengine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(OrderingEngineExtension.class)
final class RaceTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final ProductOptionId mug;

  /** An application's exception, with one type for all its errors. */
  private static final class ShopException extends Exception {
    private static final long serialVersionUID = 1;

    ShopException(String code, Throwable cause) {
      super(code, cause);
    }
  }

  RaceTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    mug = shop.product("Mug", 100, 3).id();
  }

  private Outcome<Order> buy(User buyer) {
    return engine.orders().checkout(Checkout.by(buyer.id()).item(mug, 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"outcome", "order", "id", "nothing"})
  void everyKindOfResultIsCounted(String kind) {
    RaceReport race =
        shop.race(10)
            .run(
                buyer -> {
                  Outcome<Order> outcome = buy(buyer);
                  return switch (kind) {
                    case "outcome" -> outcome;
                    case "order" -> outcome.orElseThrow();
                    case "id" -> outcome.orElseThrow().id();
                    default -> outcome.orElseThrow() == null ? "" : null;
                  };
                });
    assertThat(race).hasToString("3 accepted, rejected: {OUT_OF_STOCK=7}");
    assertThat(race.values(Object.class)).hasSize(kind.equals("nothing") ? 0 : 3);
  }

  @Test
  void topUpsWithOneKeyAreReplays() {
    User ada = shop.user("Ada", 0);
    RaceReport race =
        shop.race(10).run(user -> engine.balances().topUp(ada.id(), Money.of(5), "k"));
    assertThat(List.of(race.accepted(), race.replayed())).containsExactly(10, 9);
    assertThat(shop.balance(ada)).isEqualTo(5);
  }

  @Test
  void ownExceptionsAreCountedByTheirCodes() {
    var turn = new AtomicInteger();
    ServiceCall<Order> service =
        buyer -> {
          if (turn.getAndIncrement() < 2) {
            throw new ShopException("BLOCKED", new IllegalStateException());
          }
          try {
            return buy(buyer).orElseThrow();
          } catch (RejectedException rejected) {
            throw new ShopException("SOLD_OUT", rejected);
          }
        };
    Race race = shop.race(10);
    assertThat(
            race.rejecting(ShopException.class, ShopException::getMessage).run(service).rejected())
        .isEqualTo(Map.of("BLOCKED", 2, "SOLD_OUT", 5));

    turn.set(0);
    assertThatThrownBy(() -> race.run(service))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("2 of 10", "BLOCKED");
  }

  @Test
  void orderOrCouponThatNoCallReturnedFailsTheRace() {
    ServiceCall<Outcome<Order>> twice =
        buyer -> {
          buy(buyer).orElseThrow();
          return buy(buyer);
        };
    assertThatThrownBy(() -> shop.race(1).run(twice))
        .hasMessageContaining("no purchase returned it");
    ServiceCall<IssuedCoupon> twoCoupons =
        user -> List.of(shop.coupon(user, 1), shop.coupon(user, 2)).get(0);
    assertThatThrownBy(() -> shop.race(1).run(twoCoupons))
        .hasMessageContaining("no call returned it");
  }
}
