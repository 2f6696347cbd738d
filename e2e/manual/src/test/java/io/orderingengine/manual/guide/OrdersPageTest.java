package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.Balances;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponNotApplicable;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotShippable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.order.QuoteLine;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the snippets of docs/guide/orders.md, docs/guide/coupons.md and docs/operations/stock.md.
 */
@ExtendWith(OrderingEngineExtension.class)
final class OrdersPageTest {
  private final OrderingEngine engine;
  private final TestShop shop;
  private final User ada;
  private final String requestId = "request-1";

  private record OrderForm(String key, Money shown) {}

  OrdersPageTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    ada = shop.user("Ada", 1_000_000);
  }

  // tag::page[]
  /** Returns each coupon's discount on this customer's cart. */
  List<String> couponPage(UserId userId, Checkout cart) {
    var newest = PageRequest.newestFirst(20);
    List<String> page = new ArrayList<>();
    for (var mine : engine.coupons().issuedTo(userId, IssuedCouponStatus.ISSUED, newest).items()) {
      Quote quote = engine.orders().quotePlace(cart.coupon(mine.id()));
      page.add(mine.name() + ": " + quote.couponDiscount() + " off");
    }
    return page;
  }

  // end::page[]

  @Test
  void cardOrderCostsTheQuotedAmount() {
    Checkout cart =
        Checkout.by(ada.id())
            .item(shop.product("Mug", 4_000, 5).id(), 2)
            .coupon(shop.coupon(ada, 500).id())
            .addFee(Money.of(500))
            .fromBalance(Money.of(1_000));
    // tag::quote[]
    Quote quote = engine.orders().quotePlace(cart);
    List<Rejection> problems = quote.problems(); // all of them, such as two sold-out items
    List<String> page = new ArrayList<>();
    for (QuoteLine line : quote.lines()) {
      page.add(line.quantity() + " x " + line.name() + " at " + line.unitPrice());
    }
    page.add("Discount " + quote.discountAmount() + ", delivery " + quote.feeAmount());
    Money shown = quote.paymentAmount(); // goes into the form, with a random key
    // end::quote[]
    var form = new OrderForm(requestId, shown);
    // tag::confirm[]
    Order order = engine.orders().place(cart.expectPayment(form.shown()), form.key()).orElseThrow();
    // end::confirm[]
    assertThat(engine.orders().place(cart.expectPayment(shown), form.key()).wasReplayed()).isTrue();
    assertThat(problems).isEmpty();
    assertThat(page)
        .containsExactly("2 x Acme Mug, standard at 4000", "Discount 500, delivery 500");
    assertThat(order.toPay()).isEqualTo(quote.fromProvider()).isEqualTo(Money.of(7_000));
  }

  @Test
  void addressIsStoredAndCorrected() {
    Checkout cart = Checkout.by(ada.id()).item(shop.product("Mug", 4_000, 5).id(), 2);
    // tag::metadata[]
    cart = cart.metadata("address", "12 Mill Road\nLeeds").metadata("gift", "Happy birthday!");
    OrderId id = engine.orders().place(cart, requestId).orElseThrow().id();

    engine.orders().changeMetadata(id, Map.of("address", "21 Mill Road\nLeeds")).orElseThrow();
    String address = engine.orders().details(id).orElseThrow().metadata().get("address");
    // end::metadata[]
    assertThat(address).isEqualTo("21 Mill Road\nLeeds");
    assertThat(engine.orders().metadata(id).get("gift")).isEqualTo("Happy birthday!");
  }

  @Test
  void customerOrdersWithAFixedCouponAndSeesOnlyOwnOrders() {
    ProductOption mug = shop.product("Mug", 4_000, 5);
    Checkout bobs = Checkout.by(shop.user("Bob", 4_000).id()).item(mug.id(), 1);
    engine.orders().checkout(bobs, requestId).orElseThrow();
    // tag::fixed[]
    NewCoupon welcome = NewCoupon.of(Money.of(1_000), 100); // 1,000 off, for 100 users
    Coupon coupon = engine.coupons().create(welcome).orElseThrow();
    IssuedCoupon issued = engine.coupons().issue(coupon.id(), ada.id()).orElseThrow();
    // end::fixed[]
    IssuedCouponId issuedCouponId = issued.id();
    // tag::checkout[]
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 2);
    cart = cart.coupon(issuedCouponId);
    Order order = engine.orders().place(cart, requestId).orElseThrow();
    // end::checkout[]
    // tag::own[]
    UserOrders own = engine.orders().forUser(ada.id());
    Page<Order> newest = own.page(OrderQuery.all(), PageRequest.newestFirst(20));
    // end::own[]
    assertThat(order.toPay()).isEqualTo(Money.of(7_000));
    assertThat(newest.items()).containsExactly(order);
  }

  @Test
  void parcelThatLeftBeforeAChargebackIsRecorded() {
    ProductOption mug = shop.product("Mug", 4_000, 5);
    for (User buyer : List.of(ada, shop.user("Bob", 0))) {
      Order order = engine.orders().place(Checkout.by(buyer.id()).item(mug.id(), 1)).orElseThrow();
      String payment = "pi_" + order.id();
      PaymentEvent paid = PaymentEvent.received(payment, order.toPay());
      engine.payments().record(order.id(), paid).orElseThrow();
      PaymentEvent chargeback = PaymentEvent.reversed(payment, "dp_" + order.id(), order.toPay());
      engine.payments().record(order.id(), chargeback).orElseThrow();
      assertThat(engine.orders().ship(order.id()).rejection())
          .containsInstanceOf(NotShippable.class);
      // tag::left[]
      NewShipment gone = NewShipment.ofRest().alreadyLeft();
      engine.orders().ship(order.id(), gone, order.id() + "/parcel-2").orElseThrow();
      // end::left[]
      assertThat(engine.orders().find(order.id()).orElseThrow().toPay()).isEqualTo(Money.of(4_000));
    }
    assertThat(engine.catalog().stockLevel(mug.id()).orElseThrow().onHand()).isEqualTo(3);
  }

  @Test
  void percentageCouponIsListedUntilStopped() {
    Instant newYear = shop.clock().instant().plus(Duration.ofDays(20));
    // tag::coupon[]
    NewCoupon winter =
        NewCoupon.percent(20, 500)
            .named("Winter sale")
            .atMost(Money.of(10_000))
            .minimumOrder(Money.of(30_000))
            .usableUntil(newYear);
    Coupon coupon = engine.coupons().create(winter).orElseThrow();
    // end::coupon[]
    engine.coupons().issue(coupon.id(), ada.id()).orElseThrow();
    Checkout cart = Checkout.by(ada.id()).item(shop.product("Coat", 40_000, 5).id(), 1);
    assertThat(couponPage(ada.id(), cart)).containsExactly("Winter sale: 8000 off");
    // tag::stop[]
    engine.coupons().rename(coupon.id(), "Long winter sale").orElseThrow();
    engine.coupons().changeEnd(coupon.id(), newYear.plus(Duration.ofDays(7))).orElseThrow();
    engine.coupons().addQuantity(coupon.id(), 100).orElseThrow();
    // end::stop[]
    // tag::endCampaign[]
    engine.coupons().stop(coupon.id()).orElseThrow();
    // end::endCampaign[]
    assertThat(couponPage(ada.id(), cart)).isEmpty();
  }

  @Test
  void productCouponIsListedWithWhatTheCheckoutGrants() {
    ProductOption boots = shop.product("Boots", 4_000, 5);
    ProductOption socks = shop.product("Socks", 1_500, 5);
    var shoes = List.of(boots.productId());
    // tag::products[]
    NewCoupon shoeSale = NewCoupon.percent(20, 500).named("Shoes").forProducts(shoes);
    Coupon coupon = engine.coupons().create(shoeSale).orElseThrow();
    // end::products[]
    IssuedCouponId held = engine.coupons().issue(coupon.id(), ada.id()).orElseThrow().id();
    Checkout onlySocks = Checkout.by(ada.id()).item(socks.id(), 1);
    assertThat(couponPage(ada.id(), onlySocks)).containsExactly("Shoes: 0 off");
    assertThat(engine.orders().checkout(onlySocks.coupon(held)).rejection())
        .containsInstanceOf(CouponNotApplicable.class);

    Checkout both = onlySocks.item(boots.id(), 1);
    assertThat(couponPage(ada.id(), both)).containsExactly("Shoes: 800 off");
    Order order = engine.orders().checkout(both.coupon(held)).orElseThrow();
    assertThat(order.discountAmount()).isEqualTo(Money.of(800));
    List<ReturnedItem> back = List.of(ReturnedItem.toStock(socks.id(), 1));
    assertThat(
            engine
                .orders()
                .grantRefund(
                    order.id(), NewRefund.empty().items(back), UUID.randomUUID().toString())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(1_500));
  }

  @Test
  void orderIsCancelledIfExpectedVersionMatches() {
    Checkout cart = Checkout.by(ada.id()).item(shop.product("Mug", 4_000, 5).id(), 1);
    Order shown = engine.orders().checkout(cart).orElseThrow();
    // tag::query[]
    Page<Order> toShip = engine.orders().readyToShip(OrderQuery.all(), PageRequest.oldestFirst(50));
    OrderQuery unshipped = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);
    int backlog = engine.orders().count(unshipped, 1_000); // includes pre-orders; stops at 1,000
    // end::query[]
    assertThat(toShip.items()).containsExactly(shown);
    assertThat(backlog).isEqualTo(1);
    NewRefund units =
        NewRefund.empty().item(ReturnedItem.toStock(shown.items().get(0).optionId(), 1));
    // tag::dryRun[]
    Refund refund = engine.orders().dryRun().grantRefund(shown.id(), units, "unused").orElseThrow();
    // end::dryRun[]
    assertThat(refund.toBalance()).isEqualTo(Money.of(4_000));
    // tag::conditional[]
    Orders byKim = engine.orders().withReason("kim, ticket 4711");
    Outcome<Order> outcome = byKim.ifVersion(shown.version()).cancel(shown.id());
    // end::conditional[]
    assertThat(outcome.orElseThrow().state()).isEqualTo(OrderState.CANCELLED);
    assertThat(engine.orders().details(shown.id()).orElseThrow().reasons())
        .extracting(OrderReason::text)
        .containsExactly("kim, ticket 4711");
  }

  @Test
  void stockChangesAreShownInHistory() {
    ProductOption mug = shop.product("Mug", 4_000, 5);
    Checkout one = Checkout.by(ada.id()).item(mug.id(), 1);
    Order order = engine.orders().checkout(one).orElseThrow();
    // tag::stock[]
    StockLevel counted = engine.catalog().setStockOnHand(mug.id(), 12).orElseThrow();
    long forSale = counted.available(); // 12, less the reserved units
    Catalog broken = engine.catalog().withReason("broken in the warehouse");
    broken.adjustStock(mug.id(), -1, mug.id() + "/" + requestId).orElseThrow();
    // end::stock[]
    assertThat(forSale).isEqualTo(11);
    assertThat(stockPage(mug.id()))
        .containsExactly(
            "-1 broken in the warehouse", "7 null", "-1 order " + order.id(), "5 null");
    // tag::balance[]
    Balances balances = engine.balances().withReason("ticket 4711");
    balances.topUp(ada.id(), Money.of(500), requestId).orElseThrow();
    // end::balance[]
    assertThat(engine.balances().history(ada.id(), PageRequest.newestFirst(1)).items())
        .extracting(BalanceEntry::reason)
        .containsExactly("ticket 4711");
  }

  @Test
  void orderBecomesShippedWhenUnshippedUnitsAreRefunded() {
    ProductOption mug = shop.product("Mug", 4_000, 5);
    Order order = engine.orders().checkout(Checkout.by(ada.id()).item(mug.id(), 4)).orElseThrow();
    // tag::parcel[]
    NewShipment parcel = NewShipment.of(mug.id(), 1).reference("1Z999AA10123456784");
    String key = order.id() + "/parcel-1";
    Shipment first = engine.orders().ship(order.id(), parcel, key).orElseThrow();
    // end::parcel[]
    assertThat(engine.orders().find(order.id()).orElseThrow().items().get(0).toShip()).isEqualTo(3);
    // tag::backorder[]
    ReturnedItem rest = ReturnedItem.toStock(mug.id(), 3).neverShipped();
    NewRefund refund = NewRefund.empty().item(rest);
    engine.orders().grantRefund(order.id(), refund, order.id() + "/backorder-1").orElseThrow();
    // end::backorder[]
    assertThat(engine.orders().find(order.id()).orElseThrow().state())
        .isEqualTo(OrderState.SHIPPED);
    assertThat(engine.orders().details(order.id()).orElseThrow().shipments())
        .containsExactly(first);
  }

  @Test
  void parcelOfACancelledOrderIsSubtractedOnce() {
    ProductOption mug = shop.product("Mug", 4_000, 5);
    Order order = engine.orders().checkout(Checkout.by(ada.id()).item(mug.id(), 1)).orElseThrow();
    engine.orders().cancel(order.id()).orElseThrow();
    for (int reports = 0; reports < 2; reports++) {
      engine.catalog().adjustStock(mug.id(), -1, "parcel-1/" + mug.id()).orElseThrow();
    }
    assertThat(engine.catalog().stockLevel(mug.id()).orElseThrow().onHand()).isEqualTo(4);
  }

  @Test
  void unitsShippedAfterStocktakeAreSubtracted() {
    ProductOption mug = shop.product("Mug", 4_000, 9);
    Order order = engine.orders().checkout(Checkout.by(ada.id()).item(mug.id(), 4)).orElseThrow();
    Instant countedAt = shop.clock().instant();
    shop.clock().advance(Duration.ofHours(1));
    // tag::late[]
    // 4 units leave after the shelf was counted
    engine.orders().ship(order.id(), NewShipment.ofRest(), "parcel-7").orElseThrow();
    StockLevel level = engine.catalog().setStockOnHand(mug.id(), 9, countedAt).orElseThrow();
    long onHand = level.onHand(); // 5
    // end::late[]
    assertThat(onHand).isEqualTo(5);
  }

  @Test
  void unitsDiscardedAfterStocktakeAreSubtracted() {
    ProductOptionId mug = shop.product("Mug", 4_000, 20).id();
    Order order = engine.orders().checkout(Checkout.by(ada.id()).item(mug, 2)).orElseThrow();
    Instant countedAt = shop.clock().instant().plus(Duration.ofHours(1));
    shop.clock().advance(Duration.ofHours(2));
    engine.orders().withoutRestocking().cancel(order.id()).orElseThrow();

    StockLevel level = engine.catalog().setStockOnHand(mug, 9, countedAt).orElseThrow();

    assertThat(level.onHand()).isEqualTo(7);
  }

  @Test
  void olderStocktakeChangesNothing() {
    ProductOptionId mug = shop.product("Mug", 4_000, 20).id();
    Instant nine = shop.clock().instant().plus(Duration.ofHours(9));
    shop.clock().advance(Duration.ofHours(11));
    engine.catalog().setStockOnHand(mug, 5, nine.plus(Duration.ofHours(1))).orElseThrow();

    assertThat(engine.catalog().setStockOnHand(mug, 8, nine).orElseThrow().onHand()).isEqualTo(5);
  }

  /** Returns the latest stock changes, newest first. */
  List<String> stockPage(ProductOptionId option) {
    var newest = PageRequest.newestFirst(20);
    return engine.catalog().stockHistory(option, newest).items().stream()
        .map(e -> e.units() + " " + (e.orderId() == null ? e.reason() : "order " + e.orderId()))
        .toList();
  }

  @Test
  void orderSurvivesProductRenameAndUserErasure() {
    ProductOption mug = shop.product("Mug", 4_000, 5);
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 1).addFee(Money.of(3_000));
    Order order = engine.orders().checkout(cart).orElseThrow();
    engine.catalog().rename(mug.productId(), "Cup").orElseThrow();
    engine.catalog().renameOption(mug.id(), "large").orElseThrow();
    String bought = order.items().get(0).name(); // still Acme Mug, standard

    engine.orders().ship(order.id()).orElseThrow(); // from now on, cancel(...) is rejected
    ReturnedItem worn = ReturnedItem.toStock(mug.id(), 1).keep(Money.of(500)); // the return fee
    List<ReturnedItem> back = List.of(worn);
    engine
        .orders()
        .grantRefund(order.id(), NewRefund.empty().items(back), "return-5")
        .orElseThrow();
    engine
        .orders()
        .refundGoodwill(order.id(), order.feeAmount(), "late-5")
        .orElseThrow(); // delivery

    engine.users().change(ada.id(), "Ada King", "ada@example.com").orElseThrow();
    engine.balances().withdraw(ada.id(), Money.of(999_500)).orElseThrow();
    engine.users().erase(ada.id()).orElseThrow(); // the orders and the ledger stay
    assertThat(bought).isEqualTo("Acme Mug, standard");
    assertThat(engine.orders().find(order.id()).orElseThrow().items())
        .extracting(OrderItem::name)
        .containsExactly(bought);
    assertThat(engine.orders().cancel(order.id()).rejection().orElseThrow())
        .isInstanceOf(AlreadyShipped.class);
  }
}
