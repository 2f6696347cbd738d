package io.orderingengine.contract.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.Quote;
import io.orderingengine.spi.Row;
import io.orderingengine.value.Money;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests carts that a web session holds, before and after the login. */
abstract class SessionCartsContract extends AbstractInvoiceContract {
  private Checkout visitorsMugs(long units) {
    return Checkout.byVisitor().item(mug, units);
  }

  @Test
  @Tag("storage")
  void visitorsCartIsQuotedWithItsCodeAndGetsItsUserLater() {
    engine.catalog().limitPerCustomer(List.of(mug), 9).orElseThrow();
    Checkout cart = visitorsMugs(2).claimCoupon(coupon(100, 1)).metadata("address", "1 Main St");
    List<Row> before = rows();

    Quote quote = engine.orders().quote(cart);

    assertThat(quote.problems()).isEmpty();
    assertThat(quote.paymentAmount()).isEqualTo(Money.of(900));
    assertThat(engine.orders().quotePlace(cart).fromProvider()).isEqualTo(Money.of(900));
    assertThat(rows()).isEqualTo(before);
    assertThat(engine.orders().quote(cart.user(ada))).isEqualTo(quote);
    assertThat(engine.orders().checkout(cart.user(ada)).orElseThrow().userId()).isEqualTo(ada);
  }

  @Test
  void visitorHasTheProblemsOfANewCustomer() {
    CouponId code = coupon(100, 1);
    IssuedCouponId adas = engine.coupons().issue(code, ada).orElseThrow().id();
    engine.catalog().limitPerCustomer(List.of(mug), 3).orElseThrow();

    assertThat(engine.orders().quote(visitorsMugs(4).claimCoupon(code)).problems())
        .containsExactly(new CustomerLimitReached(mug, 4, 3), new CouponSoldOut(code));
    assertThat(engine.orders().quote(visitorsMugs(1).coupon(adas).replacing(order)).problems())
        .containsExactly(new OrderNotFound(order), new IssuedCouponNotFound(adas));
  }

  @Test
  void visitorsCartCannotBePlaced() {
    Checkout cart = visitorsMugs(1);

    assertThat(cart.hasUser()).isFalse();
    assertBadArgument(() -> engine.orders().place(cart), "userId", "call user");
    assertBadArgument(() -> engine.orders().checkout(cart, "k"), "userId", "call user");
    assertBadArgument(() -> engine.orders().place(cart.replacing(order)), "userId", "call user");
  }

  @Test
  void deserializedCartIsEqualAndCanBeChangedAndPlaced() throws Exception {
    Checkout cart =
        Checkout.byVisitor()
            .itemAtPrice(mug, 2, Money.of(700))
            .addCharge(mug, Money.of(30))
            .addDiscount(mug, Money.of(20))
            .addDiscount(Money.of(10))
            .addFee(Money.of(300))
            .claimCoupon(coupon(100, 1))
            .fromBalance(Money.of(50))
            .expectPayment(Money.of(1_600))
            .payWithin(Duration.ofHours(1))
            .externalId("cart-1")
            .metadata("address", "1 Main St")
            .replacing(order);

    Checkout copy = copyOf(cart);

    assertThat(copy).isEqualTo(cart).hasSameHashCodeAs(cart);
    engine.orders().place(cart.user(ada), "k").orElseThrow();
    assertThat(engine.orders().place(copyOf(copy.user(ada)), "k").wasReplayed()).isTrue();
  }

  @Test
  void idsAndAmountsAreSerializable() throws Exception {
    List<Object> values =
        List.of(
            ada, mug, order, ProductId.of(1), CouponId.of(2), IssuedCouponId.of(3), Money.of(4));

    assertThat(copyOf(values)).isEqualTo(values);
  }

  @SuppressWarnings("unchecked") // the stream contains only the value
  private static <T> T copyOf(T value) throws IOException, ClassNotFoundException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(value);
    }
    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      return (T) in.readObject();
    }
  }
}
