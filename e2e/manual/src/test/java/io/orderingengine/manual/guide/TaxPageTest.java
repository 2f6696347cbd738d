package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the snippets of docs/guide/tax.md, the coupon change in docs/guide/coupons.md, and the cases
 * of docs/operations/reports.md#tax.
 */
final class TaxPageTest {
  private final TestShop shop = TestShop.open();
  private final OrderingEngine engine = shop.engine();
  private final Orders orders = engine.orders();
  private final UserId adaId = shop.user("Ada", 0).id();
  private final ProductOptionId mugId = shop.product("Mug", 1_190, 1).id();
  private final ProductOptionId bookId = shop.product("Book", 2_140, 1).id();
  private final CouponId half =
      engine.coupons().create(NewCoupon.percent(50, 1)).orElseThrow().id();

  @AfterEach
  void close() {
    assertThat(engine.audit().drifts()).isEmpty();
    shop.close();
  }

  private Checkout cart() {
    // tag::rates[]
    TaxRates rates = TaxRates.percentIncluded(19).percentFor(bookId, 7);
    Checkout cart =
        Checkout.by(adaId).item(mugId, 1).item(bookId, 1).addFee(Money.of(1_190)).tax(rates);
    // end::rates[]
    return cart;
  }

  private OrderId place() {
    return orders.place(cart()).orElseThrow().id();
  }

  private void record(OrderId id, PaymentEvent event) {
    engine.payments().record(id, event).orElseThrow();
  }

  private OrderId payAndShip(Order order) {
    record(order.id(), PaymentEvent.received("pi", order.toPay()));
    return orders.ship(order.id()).orElseThrow().id();
  }

  private OrderId sell() {
    return payAndShip(orders.place(cart()).orElseThrow());
  }

  /** Returns each rate's sales, refunds and losses with their tax, and starts the next day. */
  private List<String> closeDay() {
    LocalDate day = LocalDate.ofInstant(shop.clock().instant(), ZoneOffset.UTC);
    shop.clock().advance(Duration.ofDays(1));
    return engine.reports().taxes(day, day, ZoneOffset.UTC).total().stream()
        .map(TaxPageTest::text)
        .toList();
  }

  private static String text(TaxTotals row) {
    return "%s: %s/%s %s/%s %s/%s"
        .formatted(
            row.percent(),
            row.sales(),
            row.salesTax(),
            row.refunds(),
            row.refundsTax(),
            row.losses(),
            row.lossesTax());
  }

  @Test
  void quoteHasTheDocumentedAmounts() throws IOException {
    Checkout cart = cart();
    List<String> page = new ArrayList<>();
    // tag::quote[]
    TaxBreakdown tax = orders.quotePlace(cart).tax();
    for (TaxedAmount rate : tax.rates()) {
      page.add(rate.percent() + "%: " + rate.net() + " + " + rate.tax() + " = " + rate.gross());
    }
    // end::quote[]
    assertThat(page).hasSize(2);
    assertThat(Files.readAllLines(Path.of("../../docs/guide/tax.md"))).containsSequence(page);
  }

  @Test
  void creditNotesGiveBackExactlyTheOrdersTax() {
    OrderId id = sell();
    orders.refundGoodwill(id, Money.of(452)).orElseThrow();
    orders
        .grantRefund(
            id,
            NewRefund.empty().item(ReturnedItem.toStock(mugId, 1).keep(Money.of(119))),
            UUID.randomUUID().toString())
        .orElseThrow();
    orders.refundGoodwill(id, orders.find(id).orElseThrow().refundableAmount()).orElseThrow();
    List<String> page = new ArrayList<>();

    // tag::receipt[]
    OrderDetails details = orders.forUser(adaId).details(id).orElseThrow();
    if (details.tax() != null) { // null if the cart had no rates
      page.add("Tax: " + details.tax().tax());
      details.creditNotes().forEach(note -> page.add("Refunded tax: " + note.tax().tax()));
    }
    // end::receipt[]

    assertThat(page)
        .containsExactly("Tax: 520", "Refunded tax: 52", "Refunded tax: 171", "Refunded tax: 297");
  }

  @Test
  void codeChangesIncludedTax() {
    payAndShip(orders.claimCoupon(place(), half).orElseThrow());

    assertThat(closeDay()).containsExactly("7: 1070/70 0/0 0/0", "19: 1785/285 0/0 0/0");
  }

  // tag::code[]
  Outcome<Order> enterCode(Checkout cart, OrderId unpaid, CouponId codeId) {
    return orders.place(cart.claimCoupon(codeId).replacing(unpaid), unpaid + "/code-" + codeId);
  }

  // end::code[]

  @Test
  void codeReplacesAnOrderWithAddedTax() {
    ProductOptionId lastPot = shop.product("Pot", 1_000, 1).id();
    Checkout cart =
        Checkout.by(adaId)
            .item(lastPot, 1)
            .metadata("address", "12 Mill Road")
            .tax(TaxRates.percentAdded(19));
    OrderId old = orders.place(cart).orElseThrow().id();
    assertThat(orders.claimCoupon(old, half).rejection())
        .contains(new CouponNotChangeable(old, CouponNotChangeable.Cause.TAX_ADDED));

    Order order = enterCode(cart, old, half).orElseThrow();

    assertThat(enterCode(cart, old, half).orElseThrow()).as("a double click").isEqualTo(order);
    assertThat(order.toPay()).isEqualTo(Money.of(595));
    assertThat(orders.metadata(order.id())).containsEntry("address", "12 Mill Road");
    payAndShip(order);
    record(old, PaymentEvent.received("old tab", Money.of(1_190)));
    assertThat(engine.payments().pendingRefunds(old))
        .extracting(PendingRefund::amount)
        .containsExactly(Money.of(1_190));
    assertThat(closeDay()).containsExactly("19: 595/95 0/0 0/0");
    orders
        .grantRefund(
            order.id(),
            NewRefund.empty().item(ReturnedItem.toStock(lastPot, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    assertThat(closeDay()).containsExactly("19: 0/0 595/95 0/0");
  }

  @Test
  void rejectedCodeLeavesTheOrderPayable() {
    Checkout cart = Checkout.by(adaId).item(mugId, 1).tax(TaxRates.percentAdded(10));
    Order order = orders.place(cart).orElseThrow();
    engine.coupons().issue(half, shop.user("Bob", 0).id()).orElseThrow();

    assertThat(enterCode(cart, order.id(), half).rejection())
        .containsInstanceOf(CouponSoldOut.class);

    payAndShip(order);
    assertThat(closeDay()).containsExactly("10: 1309/119 0/0 0/0");
  }

  @Test
  void dashboardRefundIsSplitUntilACreditNoteNamesTheItem() {
    OrderId id = sell();
    record(id, PaymentEvent.refunded("pi", "re", Money.of(452)));
    assertThat(closeDay()).containsExactly("7: 2140/140 214/14 0/0", "19: 2380/380 238/38 0/0");

    orders
        .grantRefund(
            id,
            NewRefund.empty().item(ReturnedItem.toStock(bookId, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    assertThat(closeDay()).containsExactly("7: 0/0 1926/126 0/0", "19: 0/0 -238/-38 0/0");
  }

  @Test
  void chargebackIsALossUntilTheMoneyComesBack() {
    OrderId id = sell();
    record(id, PaymentEvent.reversed("pi", "dp", Money.of(452)));
    assertThat(closeDay()).containsExactly("7: 2140/140 0/0 214/14", "19: 2380/380 0/0 238/38");

    engine.payments().writeOff(id).orElseThrow();
    assertThat(closeDay()).isEmpty();

    record(id, PaymentEvent.reinstated("pi", "dp", Money.of(452)));
    assertThat(closeDay()).containsExactly("7: 0/0 0/0 -214/-14", "19: 0/0 0/0 -238/-38");
  }

  private OrderId halfPaidInvoice() {
    OrderId id = orders.acceptUnpaid(place()).orElseThrow().id();
    orders.ship(id).orElseThrow();
    record(id, PaymentEvent.received("transfer", Money.of(2_260)));
    assertThat(closeDay()).isEmpty();
    return id;
  }

  @Test
  void waiverLowersTheSale() {
    orders.waive(halfPaidInvoice(), "waiver").orElseThrow();

    assertThat(closeDay()).containsExactly("7: 1070/70 0/0 0/0", "19: 1190/190 0/0 0/0");
  }

  @Test
  void writtenOffInvoiceCountsWhatWasPaid() {
    OrderId id = engine.payments().writeOff(halfPaidInvoice()).orElseThrow().id();
    assertThat(closeDay()).containsExactly("7: 1070/70 0/0 0/0", "19: 1190/190 0/0 0/0");

    record(id, PaymentEvent.received("late transfer", Money.of(452)));
    assertThat(closeDay()).containsExactly("7: 214/14 0/0 0/0", "19: 238/38 0/0 0/0");
  }

  @Test
  void guestIsRegisteredOnceWithHerEmailAddress() {
    String name = "Ada";
    String email = "ada@example.org";
    String guestId = UUID.randomUUID().toString();
    // tag::guest[]
    NewUser guest = NewUser.named(name).email(email).externalId(guestId + "/0");
    UserId userId = engine.users().register(guest).orElseThrow().id();
    // end::guest[]

    User again = engine.users().register(guest.email("other@example.org")).orElseThrow();

    assertThat(again).returns(userId, User::id).returns(email, User::email);
  }
}
