package io.orderingengine.engine.audit;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static io.orderingengine.payment.PaymentEvent.received;
import static io.orderingengine.payment.PaymentEvent.refundFailed;
import static io.orderingengine.payment.PaymentEvent.refunded;
import static io.orderingengine.payment.PaymentEvent.reinstated;
import static io.orderingengine.payment.PaymentEvent.reversed;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Fills a store with every kind of row that holds money or stock. */
final class AuditFixture {
  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T09:00:00Z"));
  private final OrderingEngine engine;
  private final Orders orders;
  private final UserId ada;
  private final ProductOptionId mug;

  private AuditFixture(OrderingStore store) {
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(store)
            .clock(clock)
            .sharedRefunds(true)
            .build();

    orders = engine.orders();
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(100_000));
    ada = engine.users().register(user).orElseThrow().id();
    mug = option(1_000);
  }

  static OrderingStore create() {
    OrderingStore store = InMemoryStore.create();
    var shop = new AuditFixture(store);
    shop.sellFromBalance();
    shop.sellInParts();
    shop.awaitPayment();
    shop.refundCards();
    shop.reversePayments();
    shop.storeRowsThatNoCallWrites(store);
    shop.countStock();
    shop.shipParcels();
    shop.creditExchangeAndClaim();
    shop.replaceOrder();
    shop.sellWithTax();
    shop.refundParts();
    shop.holdOrder();
    shop.editOrders();
    shop.stackCoupons();
    shop.discountOneProduct();
    return store;
  }

  private ProductOptionId option(long stock) {
    NewProduct product = NewProduct.of("Acme", "Mug").option("red", Money.of(500), stock);
    ProductOptionId id = engine.catalog().add(product).orElseThrow().options().get(0).id();
    clock.advance(Duration.ofSeconds(1));
    return id;
  }

  private IssuedCouponId coupon(NewCoupon terms) {
    var coupon = engine.coupons().create(terms).orElseThrow();
    return engine.coupons().issue(coupon.id(), ada).orElseThrow().id();
  }

  /** Returns a cart with a total of 1,000. */
  private Checkout cart() {
    return Checkout.by(ada).item(mug, 2);
  }

  private OrderId place(Checkout cart) {
    clock.advance(Duration.ofSeconds(1));
    return orders.place(cart).orElseThrow().id();
  }

  private OrderId record(OrderId order, PaymentEvent... events) {
    for (PaymentEvent event : events) {
      engine.payments().record(order, event).orElseThrow();
    }
    return order;
  }

  private OrderId paid(String payment) {
    return record(place(cart()), received(payment, Money.of(1_000)));
  }

  private OrderId refund(OrderId order, long amount) {
    orders.refundGoodwill(order, Money.of(amount)).orElseThrow();
    return order;
  }

  private long pendingRefund(OrderId order) {
    return engine.payments().pendingRefunds(order).get(0).id();
  }

  private void sellFromBalance() {
    engine.balances().withdraw(ada, Money.of(100)).orElseThrow();
    coupon(NewCoupon.percent(10, 5).atMost(Money.of(70)).minimumOrder(Money.of(10)));
    Checkout cart = cart().addFee(Money.of(50)).addCharge(mug, Money.of(40));
    OrderId order = place(cart.coupon(coupon(NewCoupon.of(Money.of(100), 5))));
    orders.pay(order).orElseThrow();
    orders.ship(order).orElseThrow();
    ReturnedItem item = ReturnedItem.toStock(mug, 1).keep(Money.of(30));
    orders.grantRefund(order, NewRefund.empty().item(item), newKey()).orElseThrow();
    orders.cancel(orders.checkout(cart()).orElseThrow().id()).orElseThrow();

    ProductOptionId limited = option(10);
    engine.catalog().limitPerCustomer(List.of(limited), 5).orElseThrow();
    orders.checkout(Checkout.by(ada).item(limited, 2)).orElseThrow();
  }

  private void sellInParts() {
    OrderId points = place(cart().fromBalance(Money.of(400)));
    refund(record(points, received("points", Money.of(600))), 700);
    orders.payFromBalance(place(cart().fromBalance(Money.of(100))), Money.of(200)).orElseThrow();
    OrderId onAccount = orders.acceptUnpaid(place(cart())).orElseThrow().id();
    orders
        .grantRefund(onAccount, NewRefund.empty().item(ReturnedItem.discarded(mug, 1)), newKey())
        .orElseThrow();
    record(place(cart()), received("part", Money.of(300)));
    orders.cancel(record(place(cart()), received("abandoned", Money.of(300)))).orElseThrow();
    record(paid("first"), received("second", Money.of(1_000)));
  }

  private void awaitPayment() {
    OrderId order = place(cart().addDiscount(mug, Money.of(30)).addDiscount(Money.of(20)));
    engine.payments().open(order, "open").orElseThrow();
    engine.payments().open(order, "replaced").orElseThrow();
    engine.payments().close(order, "replaced").orElseThrow();
  }

  private void refundCards() {
    paid("Invoice");
    OrderId invoice = place(cart());
    refund(record(invoice, received("Invoice #" + invoice.value(), Money.of(1_000))), 300);
    record(refund(paid("sent"), 300), refunded("sent", "re_1", Money.of(300)));
    record(refund(paid("failed"), 300), refundFailed("failed", "re_2", Money.of(300)));
    engine.payments().recordManualRefund(pendingRefund(refund(paid("manual"), 300))).orElseThrow();
    refund(record(paid("dashboard"), refunded("dashboard", "re_3", Money.of(300))), 500);
    record(refund(paid("withdrawn"), 300), refunded("withdrawn", "re_4", Money.of(100)));
  }

  private void reversePayments() {
    record(paid("reversed"), reversed("reversed", "dp_1", Money.of(400)));
    record(
        paid("won"),
        reversed("won", "dp_2", Money.of(1_000)),
        reinstated("won", "dp_2", Money.of(1_000)));
    record(
        paid("split"),
        reversed("split", "dp_3", Money.of(1_000)),
        reinstated("split", "dp_3", Money.of(300)));
    OrderId settled = record(paid("settled"), reversed("settled", "dp_4", Money.of(400)));
    orders.pay(settled).orElseThrow();
    refund(settled, 100);
    record(place(cart()), reversed("early", "dp_5", Money.of(400)));
  }

  private void storeRowsThatNoCallWrites(OrderingStore store) {
    StoredPayments.refusedPayment(store, place(cart()), "refused", 999, clock.instant());
    StoredPayments.sentWithoutId(engine, store, pendingRefund(refund(paid("done"), 300)));
    OrderId matched = refund(paid("matched"), 300);
    StoredPayments.sentWithoutId(engine, store, pendingRefund(matched));
    record(matched, refunded("matched", "re_5", Money.of(100)));
    record(matched, refunded("matched", "re_7", Money.of(200)));
    StoredPayments.untypedEvent(
        engine, store, paid("untyped"), reversed("untyped", "re_6", Money.of(200)));
  }

  private void shipParcels() {
    ProductOptionId plate = option(10);
    OrderId order = orders.checkout(Checkout.by(ada).item(plate, 5)).orElseThrow().id();
    orders.ship(order, NewShipment.of(plate, 2), "first").orElseThrow();
    Shipment mistake = orders.ship(order, NewShipment.of(plate, 1), "second").orElseThrow();
    orders.voidShipment(order, mistake.id()).orElseThrow();
    orders
        .grantRefund(
            order, NewRefund.empty().item(ReturnedItem.toStock(plate, 1).fromCustomer()), newKey())
        .orElseThrow();
  }

  private void countStock() {
    ProductOptionId missing = option(10);
    place(Checkout.by(ada).item(missing, 8));
    engine.catalog().setStockOnHand(missing, 3).orElseThrow();
    engine.catalog().adjustStock(missing, 2).orElseThrow();

    ProductOptionId lost = option(10);
    OrderId writtenOff = place(Checkout.by(ada).item(lost, 2));
    place(Checkout.by(ada).item(lost, 6));
    engine.catalog().setStockOnHand(lost, 3).orElseThrow();
    orders.withoutRestocking().cancel(writtenOff).orElseThrow();

    engine.catalog().withReason("shortage").setStockOnHand(option(10), 7).orElseThrow();

    ProductOptionId withdrawn = option(10);
    engine.catalog().adjustIncoming(withdrawn, 9, "announced").orElseThrow();
    place(
        Checkout.by(ada)
            .item(withdrawn, engine.catalog().findOption(withdrawn).orElseThrow().stock()));
    engine.catalog().adjustIncoming(withdrawn, -4, "withdrawn").orElseThrow();
  }

  private void creditExchangeAndClaim() {
    orders.asStoreCredit().refundGoodwill(paid("credited"), Money.of(300)).orElseThrow();
    orders
        .exchange(paid("exchanged"), ReturnedItem.toStock(mug, 2), option(10), "size")
        .orElseThrow();
    place(cart().claimCoupon(code()));
    orders.cancel(place(cart().claimCoupon(code()))).orElseThrow();
  }

  private void replaceOrder() {
    place(cart().replacing(place(cart())));
  }

  private void sellWithTax() {
    Checkout delivered = cart().addFee(Money.of(200));
    place(delivered.tax(TaxRates.percentAdded(7).percentForFee(19)));
    orders.checkout(delivered.tax(TaxRates.percentIncluded(19))).orElseThrow();
  }

  private void holdOrder() {
    OrderId order = place(cart().hold("review").hold("address"));
    orders.releaseHold(order, "address").orElseThrow();
  }

  private void editOrders() {
    TaxRates rates = TaxRates.percentAdded(10);
    ProductOptionId cup = option(10);
    NewEdit more = NewEdit.empty().add(cup, 2).addFee(Money.of(100)).tax(rates);
    OrderId order =
        refund(
            orders
                .checkout(cart().tax(TaxRates.percentAdded(new BigDecimal("8.875"))))
                .orElseThrow()
                .id(),
            100);
    orders.edit(order, more.remove(mug, 1).fromBalance(), "from the balance").orElseThrow();
    orders.edit(order, more, "by card").orElseThrow();
    record(order, received("difference", Money.of(1_210)));
    orders.edit(order, more, "dropped").orElseThrow();
    orders.dropEdit(order).orElseThrow();
    orders.edit(paid("edited"), NewEdit.empty().add(cup, 1), "pending").orElseThrow();
  }

  private void stackCoupons() {
    IssuedCouponId first = coupon(NewCoupon.of(Money.of(100), 5).stackLevel(1));
    IssuedCouponId second = coupon(NewCoupon.percent(10, 5).stackLevel(2));
    orders.checkout(cart().addCoupon(first).addCoupon(second)).orElseThrow();
  }

  /** Refunds a fee and a reduction, of which a return deducts a share and an exchange moves one. */
  private void refundParts() {
    Checkout cart = Checkout.by(ada).item(mug, 4).addFee(Money.of(200));
    OrderId order = record(place(cart), received("reduced", Money.of(2_200)));
    NewRefund fee = NewRefund.empty().fee(Money.of(50));
    ReturnedItem one = ReturnedItem.toStock(mug, 1);
    orders.grantRefund(order, fee.addReduction(mug, Money.of(120)), "scratch").orElseThrow();
    orders.grantRefund(order, fee.item(one), "return").orElseThrow();
    orders.exchange(order, one, option(10), "colour").orElseThrow();
  }

  /** Sells two products with a coupon that is only for the second. */
  private void discountOneProduct() {
    ProductOptionId shoes = option(10);
    ProductId product = engine.catalog().findOption(shoes).orElseThrow().productId();
    IssuedCouponId coupon = coupon(NewCoupon.percent(20, 5).forProducts(List.of(product)));
    orders.checkout(cart().item(shoes, 1).coupon(coupon)).orElseThrow();
  }

  private CouponId code() {
    return engine.coupons().create(NewCoupon.of(Money.of(100), 5)).orElseThrow().id();
  }
}
