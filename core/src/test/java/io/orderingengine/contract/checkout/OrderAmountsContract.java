package io.orderingengine.contract.checkout;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentAmountChanged;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TooMuchRefunded;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests an order's fees, charges and discounts, payments split between balance and card, and the
 * resulting refunds.
 */
abstract class OrderAmountsContract extends StoreContract {
  private static final String CARD = "charge-1";

  private UserId ada;
  private ProductOptionId shoes;
  private ProductOptionId socks;

  @BeforeEach
  void openShop() {
    ada = user(10_000);
    shoes = option(24_000, 10);
    socks = option(500, 10);
  }

  /**
   * Returns a cart with shoes at a discount of 4,000, two pairs of socks, an order discount of
   * 2,100, 8% tax on the discounted prices, and a delivery fee of 3,000.
   */
  private Checkout cart() {
    return Checkout.by(ada)
        .item(shoes, 1)
        .item(socks, 2)
        .addDiscount(shoes, Money.of(4_000))
        .addDiscount(Money.of(2_100))
        .addCharge(shoes, Money.of(1_440))
        .addCharge(socks, Money.of(72))
        .addFee(Money.of(3_000));
  }

  private static List<ReturnedItem> all(Order order) {
    return order.items().stream()
        .map(item -> ReturnedItem.toStock(item.optionId(), item.quantity()))
        .toList();
  }

  private static void assertAmounts(Order order, long total, long discount, long payment) {
    assertThat(
            List.of(order.totalAmount(), order.discountAmount(), order.paymentAmount()).toString())
        .as("total, discount, payment")
        .isEqualTo(List.of(total, discount, payment).toString());
  }

  private Order paidByCard(Checkout cart) {
    Order order = engine.orders().place(cart).orElseThrow();
    return receive(engine, order.id(), CARD, order.toPay().amount());
  }

  private List<String> owed(OrderId order) {
    return engine.payments().pendingRefunds(order).stream()
        .map(due -> due.reason() + " " + due.paymentId() + " " + due.amount())
        .toList();
  }

  /**
   * The cart has several lines for one option, and only some of them have a charge, such as for
   * engraving.
   */
  @Test
  void quantitiesAndChargesOfSameOptionAreSummed() {
    Order order =
        engine
            .orders()
            .checkout(
                Checkout.by(ada)
                    .item(socks, 1)
                    .addCharge(socks, Money.of(500))
                    .item(socks, 1)
                    .item(socks, 2)
                    .addCharge(socks, Money.of(30)))
            .orElseThrow();
    assertThat(order.items())
        .singleElement()
        .satisfies(
            item -> {
              assertThat(item.quantity()).isEqualTo(4);
              assertThat(item.charge()).isEqualTo(Money.of(530));
            });
  }

  @Test
  void discountsChargesAndFeeArePersisted() {
    OrderId id = engine.orders().place(cart(), "order").orElseThrow().id();
    reopen();
    Order order = engine.orders().place(cart(), "order").orElseThrow();
    assertThat(order.id()).isEqualTo(id);
    assertAmounts(order, 25_000 + 1_512 + 3_000, 6_100, 23_412);
    assertThat(order.feeAmount()).isEqualTo(Money.of(3_000));
    assertThat(order.items())
        .extracting(OrderItem::discountShare)
        .containsExactly(Money.of(6_000), Money.of(100));
    assertThat(order.items())
        .extracting(OrderItem::charge)
        .containsExactly(Money.of(1_440), Money.of(72));
    assertThat(engine.orders().place(cart().addFee(Money.of(1)), "order").rejection())
        .containsInstanceOf(KeyReused.class);
    assertThat(engine.orders().place(cart().expectPayment(Money.of(25_000))).rejection())
        .contains(new PaymentAmountChanged(Money.of(25_000), Money.of(23_412)));
  }

  @Test
  void couponAppliesToGoodsAfterItemDiscounts() {
    NewCoupon tenth = NewCoupon.percent(10, 5).minimumOrder(Money.of(21_000));
    IssuedCouponId coupon =
        engine
            .coupons()
            .issue(engine.coupons().create(tenth).orElseThrow().id(), ada)
            .orElseThrow()
            .id();
    Checkout cart =
        Checkout.by(ada)
            .item(shoes, 1)
            .addDiscount(shoes, Money.of(4_000))
            .addCharge(shoes, Money.of(1_600))
            .addFee(Money.of(3_000))
            .coupon(coupon);
    assertThat(engine.orders().place(cart).rejection())
        .contains(new BelowMinimumOrder(coupon, Money.of(21_000), Money.of(20_000)));
    Order order = engine.orders().place(cart.item(socks, 2)).orElseThrow();
    assertAmounts(order, 29_600, 6_100, 23_500);
  }

  @Test
  void couponWithoutDiscountIsStillSingleUse() {
    CouponId forShoes = engine.coupons().create(NewCoupon.withoutDiscount(1)).orElseThrow().id();
    IssuedCouponId mine = engine.coupons().issue(forShoes, ada).orElseThrow().id();
    Checkout cart =
        Checkout.by(ada).item(shoes, 1).addDiscount(shoes, Money.of(4_000)).coupon(mine);
    assertAmounts(engine.orders().place(cart).orElseThrow(), 24_000, 4_000, 20_000);
    assertThat(engine.orders().place(cart).rejection()).contains(new CouponAlreadyUsed(mine));
  }

  @Test
  void discountIsCappedAtPriceOfGoodsExcludingFee() {
    Checkout cart =
        Checkout.by(ada)
            .item(socks, 2)
            .addDiscount(socks, Money.of(5_000))
            .addDiscount(Money.of(5_000))
            .addFee(Money.of(3_000));
    Order order = engine.orders().checkout(cart).orElseThrow();
    assertAmounts(order, 4_000, 1_000, 3_000);
    assertThat(balance(ada)).isEqualTo(7_000);
    assertThat(
            engine
                .orders()
                .grantRefund(order.id(), NewRefund.empty().items(all(order)), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.ZERO);
    Order back = engine.orders().cancel(order.id()).orElseThrow();
    assertThat(back.payment().status()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(balance(ada)).isEqualTo(10_000);
  }

  @Test
  void invalidChargesAndDiscountsAreRejected() {
    assertThatThrownBy(() -> Checkout.by(ada).addCharge(shoes, Money.of(1)))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("must be in the checkout first");
    assertThatThrownBy(() -> cart().addDiscount(shoes, Money.of(-1)))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void itemRefundIncludesChargeButNotFee() {
    Order order = paidByCard(cart());
    Refund sock =
        engine
            .orders()
            .grantRefund(
                order.id(), NewRefund.empty().item(ReturnedItem.toStock(socks, 1)), newKey())
            .orElseThrow();
    assertThat(sock.amount()).isEqualTo(Money.of(500 - 50 + 36));
    assertThat(owed(order.id())).containsExactly("REFUND charge-1 486");
    List<ReturnedItem> rest =
        List.of(ReturnedItem.toStock(shoes, 1), ReturnedItem.toStock(socks, 1));
    engine.orders().grantRefund(order.id(), NewRefund.empty().items(rest), newKey()).orElseThrow();
    Order returned = engine.orders().find(order.id()).orElseThrow();
    assertThat(returned.refundedAmount()).isEqualTo(order.paymentAmount().minus(Money.of(3_000)));
    assertThat(returned.payment().status()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
    engine.orders().refundGoodwill(order.id(), Money.of(3_000)).orElseThrow();
    reopen();
    assertThat(engine.orders().find(order.id()).orElseThrow().payment().status())
        .isEqualTo(PaymentStatus.REFUNDED);
  }

  @Test
  void itemRefundIsReducedByEarlierGoodwillRefund() {
    Order order = engine.orders().checkout(Checkout.by(ada).item(socks, 4)).orElseThrow();
    Refund sorry = engine.orders().refundGoodwill(order.id(), Money.of(700), "sorry").orElseThrow();
    assertThat(engine.orders().refundGoodwill(order.id(), Money.of(700), "sorry").orElseThrow())
        .isEqualTo(sorry);
    assertThat(sorry.toBalance()).isEqualTo(Money.of(700));
    assertThat(balance(ada)).isEqualTo(8_700);
    assertThat(engine.orders().refundGoodwill(order.id(), Money.of(1_301)).rejection())
        .contains(new TooMuchRefunded(order.id(), Money.of(1_301), Money.of(1_300)));
    Refund units =
        engine
            .orders()
            .grantRefund(order.id(), NewRefund.empty().items(all(order)), newKey())
            .orElseThrow();
    assertThat(units.amount()).as("what is left").isEqualTo(Money.of(1_300));
    assertThat(balance(ada)).isEqualTo(10_000);
    OrderId unpaid = engine.orders().place(cart()).orElseThrow().id();
    assertThat(engine.orders().refundGoodwill(unpaid, Money.of(1)).rejection())
        .contains(new NotRefundable(unpaid, OrderStatus.PLACED));
  }

  @Test
  void splitPaymentIsRefundedToCardFirst() {
    Order order = engine.orders().place(cart().fromBalance(Money.of(5_000))).orElseThrow();
    assertThat(order.toPay()).isEqualTo(Money.of(18_412));
    assertThat(balance(ada)).isEqualTo(5_000);
    Order paid = receive(engine, order.id(), CARD, 18_412);
    assertThat(paid.toPay()).isEqualTo(Money.ZERO);
    Refund most = engine.orders().refundGoodwill(order.id(), Money.of(20_000)).orElseThrow();
    assertThat(owed(order.id())).as("first to the card").containsExactly("REFUND charge-1 18412");
    assertThat(most.toBalance()).isEqualTo(Money.of(1_588));
    assertThat(balance(ada)).isEqualTo(6_588);
    engine.orders().cancel(order.id()).orElseThrow();
    assertThat(balance(ada)).isEqualTo(10_000);
    assertThat(owed(order.id())).containsExactly("REFUND charge-1 18412");
  }

  @Test
  void balancePaymentIsRefundedWhenUnpaidOrderIsCancelledOrExpires() {
    assertThat(engine.orders().place(cart().fromBalance(Money.of(10_001))).rejection())
        .contains(new InsufficientBalance(ada, Money.of(10_001), Money.of(10_000)));
    engine.orders().place(cart().fromBalance(Money.of(4_000))).orElseThrow();
    Order other = engine.orders().place(cart().fromBalance(Money.of(6_000))).orElseThrow();
    assertThat(balance(ada)).isZero();
    engine.orders().cancel(other.id()).orElseThrow();
    assertThat(balance(ada)).isEqualTo(6_000);
    clock.advance(UNPAID_FOR.plus(Duration.ofSeconds(1)));
    assertThat(expire(engine)).isEqualTo(1);
    assertThat(balance(ada)).isEqualTo(10_000);
  }

  @Test
  void remainderCanAlsoBePaidFromBalance() {
    Checkout cart = Checkout.by(ada).item(socks, 4).fromBalance(Money.of(500));
    Order order = engine.orders().place(cart).orElseThrow();
    engine.orders().pay(order.id()).orElseThrow();
    assertThat(balance(ada)).isEqualTo(8_000);
    Refund refund =
        engine
            .orders()
            .grantRefund(order.id(), NewRefund.empty().items(all(order)), newKey())
            .orElseThrow();
    assertThat(refund.toBalance()).isEqualTo(Money.of(2_000));
    assertThat(balance(ada)).isEqualTo(10_000);
    Order whole = engine.orders().place(cart.fromBalance(Money.of(9_000))).orElseThrow();
    assertThat(whole.status()).isEqualTo(OrderStatus.PAID);
    assertThat(balance(ada)).isEqualTo(8_000);
  }

  @Test
  void refundsOfMaximumAmountDoNotOverflow() {
    ProductOptionId ship = option(Long.MAX_VALUE, 1);
    Order order = paidByCard(Checkout.by(ada).item(ship, 1));
    engine.orders().refundGoodwill(order.id(), Money.of(Long.MAX_VALUE)).orElseThrow();
    assertThat(
            engine
                .orders()
                .grantRefund(order.id(), NewRefund.empty().items(all(order)), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.ZERO);
    assertThat(engine.orders().find(order.id()).orElseThrow().refundedAmount())
        .isEqualTo(order.paymentAmount());
  }

  @Test
  void orderDoesNotExpireWhileRefundWouldOverflowBalance() {
    Checkout cart = cart().fromBalance(Money.of(5_000));
    engine.orders().place(cart).orElseThrow();
    engine.orders().place(cart).orElseThrow();
    engine.balances().topUp(ada, Money.of(Long.MAX_VALUE - 7_000)).orElseThrow();
    clock.advance(UNPAID_FOR);
    MaintenanceReport report = engine.maintenance().runOnce(MaintenanceTask.EXPIRY);
    assertThat(report.expiredOrders()).isOne();
    assertThat(report.failures()).as("failures, for the order that stays").hasSize(1);
    assertThat(balance(ada)).isEqualTo(Long.MAX_VALUE - 2_000);
    engine.balances().withdraw(ada, Money.of(3_000)).orElseThrow();
    assertThat(expire(engine)).isEqualTo(1);
    assertThat(balance(ada)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void repeatedCommandsAndEventsDoNotDuplicatePendingRefunds() {
    OrderId order = paidByCard(cart()).id();
    for (int i = 0; i < 2; i++) {
      engine.orders().refundGoodwill(order, Money.of(412), "sorry").orElseThrow();
      engine.orders().cancel(order, "cancel").orElseThrow();
      receive(engine, order, "twice", 23_412);
    }
    reopen();
    assertThat(owed(order))
        .containsExactly(
            "REFUND charge-1 412", "CANCELLATION charge-1 23000", "UNUSABLE_PAYMENT twice 23412");
  }
}
