package io.orderingengine.contract.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which checkouts count as the same request if they have the same idempotency key. */
@Tag("storage")
abstract class CheckoutKeysContract extends AbstractLedgerContract {
  @Test
  void orderOfItemsDoesNotMatter() {
    ProductOptionId cup = option(100, 5);
    Order first = engine.orders().checkout(cart(ada, mug, 1).item(cup, 2), "k").orElseThrow();
    assertThat(engine.orders().checkout(cart(ada, cup, 2).item(mug, 1), "k").orElseThrow())
        .isEqualTo(first);
  }

  @Test
  void chargesAndDiscountsOfItemsMatter() {
    Checkout plain = cart(ada, mug, 1);
    engine.orders().checkout(plain.addCharge(mug, Money.of(10)), "charge").orElseThrow();
    assertRejected(
        () -> engine.orders().checkout(plain.addCharge(mug, Money.of(20)), "charge"),
        new KeyReused("charge"));
    engine.orders().checkout(plain.addDiscount(mug, Money.of(10)), "discount").orElseThrow();
    assertRejected(
        () -> engine.orders().checkout(plain.addDiscount(mug, Money.of(20)), "discount"),
        new KeyReused("discount"));
  }
}
