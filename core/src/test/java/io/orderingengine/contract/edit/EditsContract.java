package io.orderingengine.contract.edit;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.JournalInvariants;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Edit;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NotEditable;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.NotShippable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentAmountChanged;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.Totals;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the edits of an order for two mugs at 500. A cup costs 800. */
abstract class EditsContract extends AbstractInvoiceContract {
  private static final LocalDate DAY = LocalDate.ofInstant(START, ZoneOffset.UTC);

  private ProductOptionId cup;

  @BeforeEach
  void addCup() {
    cup = option(800, 5);
  }

  private NewEdit swap() {
    return NewEdit.empty().remove(mug, 1).add(cup, 1);
  }

  private Outcome<Order> tryEdit(NewEdit edit) {
    return engine.orders().edit(order, edit, newKey());
  }

  private Order edit(NewEdit edit) {
    clock.advance(Duration.ofSeconds(1));
    return tryEdit(edit).orElseThrow();
  }

  /** Pays by card, and leaves an edit that awaits 300. */
  private Order pendingSwap() {
    received("c", 1_000);
    return edit(swap());
  }

  private void assertNotEditable(NewEdit edit, NotEditable.Cause cause) {
    assertRejected(() -> tryEdit(edit), new NotEditable(order, cause));
    assertThat(engine.orders().quoteEdit(order, edit).rejection())
        .contains(new NotEditable(order, cause));
  }

  private List<Edit.State> edits() {
    return engine.orders().details(order).orElseThrow().edits().stream().map(Edit::state).toList();
  }

  private void assertAsBefore() {
    assertThat(current().items())
        .extracting(OrderItem::optionId, OrderItem::toShip)
        .containsExactly(tuple(mug, 2L));
    assertThat(current().paymentAmount()).isEqualTo(Money.of(1_000));
    assertThat(edits()).containsExactly(Edit.State.DROPPED);
    assertThat(stock(cup)).isEqualTo(5);
  }

  @Test
  @Tag("storage")
  void orderChangesWithThePaymentOfTheDifference() {
    Order waiting = pendingSwap();
    reopen();

    assertThat(current()).isEqualTo(waiting).matches(Order::hasPendingEdit);
    assertThat(waiting.toPay()).isEqualTo(Money.of(300));
    assertThat(waiting.expiresAt()).isEqualTo(clock.instant().plus(UNPAID_FOR));
    assertThat(waiting.items()).extracting(OrderItem::toShip).containsExactly(2L);
    assertThat(stock(cup)).isEqualTo(4);
    assertRejected(() -> engine.orders().ship(order), new NotShippable(order, OrderStatus.PLACED));
    assertRejected(
        () -> engine.orders().refundGoodwill(order, Money.of(1)),
        new NotRefundable(order, OrderStatus.PLACED));
    assertNotEditable(swap(), NotEditable.Cause.EDIT_PENDING);

    Order paid = received("d", 300);
    assertThat(paid.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(paid.items())
        .extracting(OrderItem::optionId, OrderItem::toShip)
        .containsExactly(tuple(mug, 1L), tuple(cup, 1L));
    assertThat(events())
        .containsExactly(
            EventType.ORDER_PLACED,
            EventType.ORDER_PAID,
            EventType.ORDER_EDIT_PENDING,
            EventType.ORDER_MONEY_CHANGED,
            EventType.ORDER_EDITED,
            EventType.ORDER_MONEY_CHANGED);
    cancel();
    assertThat(pendingRefunds()).containsExactlyInAnyOrder("c 1000", "d 300");
  }

  @Test
  @Tag("storage")
  void keyReplaysItsEditAlsoAfterThePayment() {
    received("c", 1_000);
    engine.orders().edit(order, swap(), "k").orElseThrow();
    received("d", 300);
    reopen();

    assertThat(engine.orders().edit(order, swap(), "k").wasReplayed()).isTrue();
    assertThat(edits()).containsExactly(Edit.State.APPLIED);
  }

  @Test
  void keyIsRejectedForAnyOtherEdit() {
    received("c", 1_000);
    engine.orders().edit(order, swap(), "k").orElseThrow();

    for (NewEdit other :
        List.of(
            NewEdit.empty().remove(mug, 2).add(cup, 1),
            NewEdit.empty().remove(mug, 1).add(cup, 2),
            NewEdit.empty().remove(mug, 1).addAtPrice(cup, 1, Money.ZERO),
            swap().addCharge(cup, Money.of(1)),
            swap().addFee(Money.of(1)),
            swap().tax(TaxRates.percentIncluded(10)),
            swap().expectDifference(Money.ZERO),
            swap().payWithin(Duration.ofDays(1)),
            swap().fromBalance())) {
      assertRejected(() -> engine.orders().edit(order, other, "k"), new KeyReused("k"));
    }
  }

  @Test
  void oldItemsKeepTheirPricesAndTheCouponAndNewOnesGetNeither() {
    IssuedCouponId coupon = issued(ada, 200);
    order = engine.orders().checkout(cart(ada, mug, 2).coupon(coupon)).orElseThrow().id();
    engine.catalog().changePrice(mug, Money.of(600)).orElseThrow();

    Order more = edit(NewEdit.empty().add(mug, 1).fromBalance());

    assertThat(more.items())
        .extracting(item -> item.unitPrice().amount(), item -> item.discountShare().amount())
        .containsExactly(tuple(500L, 200L), tuple(600L, 0L));
    assertThat(more.issuedCouponId()).isEqualTo(coupon);
    assertThat(
            engine
                .orders()
                .quoteEdit(order, NewEdit.empty().remove(mug, 2))
                .orElseThrow()
                .difference())
        .isEqualTo(Money.of(-1_000));
  }

  @Test
  void newestUnitsAreRemovedFirstWhetherAnEditOrAnExchangeHasAddedThem() {
    received("c", 1_000);
    NewEdit oneCupFewer = NewEdit.empty().remove(cup, 1);
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 1), cup, "first").orElseThrow();
    edit(NewEdit.empty().add(cup, 1).fromBalance());
    assertThat(engine.orders().quoteEdit(order, oneCupFewer).orElseThrow().removedAmount())
        .isEqualTo(Money.of(800));

    clock.advance(Duration.ofSeconds(1));
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 1), cup, "second").orElseThrow();
    assertThat(engine.orders().quoteEdit(order, oneCupFewer).orElseThrow().removedAmount())
        .isEqualTo(Money.of(500));
  }

  @Test
  void goodwillStaysWithTheCustomerButNeverMakesAnEditedOrderRefunded() {
    received("c", 1_000);
    refund(200);
    NewEdit noMugs = NewEdit.empty().remove(mug, 2);

    assertNotEditable(noMugs.addAtPrice(cup, 1, Money.of(200)), NotEditable.Cause.ENDED);
    assertThat(edit(noMugs.add(cup, 1)).heldFromProviders()).isEqualTo(Money.of(600));
  }

  @Test
  @Tag("storage")
  void deadlineDropsOnlyTheEditEvenOfAPaidInvoice() {
    engine.orders().acceptUnpaid(order).orElseThrow();
    pendingSwap();
    received("d", 100);
    assertThat(invoices()).isEmpty();
    assertThat(inState(OrderState.AWAITING_SHIPMENT)).isEmpty();
    clock.advance(UNPAID_FOR);

    expire(engine);

    assertAsBefore();
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(sum(pending())).isEqualTo(100);
    assertThat(events())
        .contains(EventType.ORDER_EDIT_DROPPED)
        .doesNotContain(EventType.ORDER_EXPIRED);
  }

  private static long sum(List<PendingRefund> refunds) {
    return JournalInvariants.sum(refunds, PendingRefund::amount).amount();
  }

  @Test
  void paymentThatComesDaysAfterTheDropIsRefunded() {
    pendingSwap();
    engine.orders().dropEdit(order).orElseThrow();
    Order dropped = engine.orders().dropEdit(order).orElseThrow();
    assertThat(current()).isEqualTo(dropped);
    clock.advance(Duration.ofDays(3));

    received("d", 300);

    assertAsBefore();
    assertThat(pendingRefunds()).containsExactly("d 300");
  }

  @Test
  void chargebackDropsTheEditAndPreventsAnother() {
    pendingSwap();

    assertThat(reversed("dispute", 400).state()).isEqualTo(OrderState.PAYMENT_REVERSED);

    assertAsBefore();
    assertNotEditable(swap(), NotEditable.Cause.MONEY_MISSING);
    reinstated("won", 400);
    assertThat(edit(swap()).toPay()).isEqualTo(Money.of(300));
  }

  @Test
  void refundThatMayBeOnItsWayPaysNoDifference() {
    received("c", 1_000);
    takeBackOne();

    assertThat(edit(NewEdit.empty().addFee(Money.of(200))).toPay()).isEqualTo(Money.of(200));
    assertThat(pendingRefunds()).containsExactly("c 500");
  }

  @Test
  void balancePaysTheWholeRestOrNothing() {
    pendingSwap();
    received("d", 100);
    var tooLittle = new WrongPaymentAmount(order, Money.of(200), Money.of(199));
    assertRejected(() -> engine.orders().payFromBalance(order, Money.of(199)), tooLittle);
    assertRejected(() -> engine.payments().collect(order, Money.of(199), "less"), tooLittle);

    engine.payments().collect(order, Money.of(200), "all").orElseThrow();

    assertThat(edits()).containsExactly(Edit.State.APPLIED);
    assertThat(balance(ada)).isEqualTo(4_800);
  }

  @Test
  void cheaperEditIsRefundedAtOnceAlsoAsStoreCredit() {
    received("c", 1_000);
    NewEdit cheaper = NewEdit.empty().remove(mug, 2).add(cup, 1);

    engine.orders().asStoreCredit().edit(order, cheaper, "k").orElseThrow();

    assertThat(balance(ada)).isEqualTo(5_200);
    assertThat(pending()).isEmpty();
    assertThat(events())
        .endsWith(EventType.ORDER_EDITED, EventType.ORDER_REFUNDED, EventType.ORDER_MONEY_CHANGED);
  }

  @Test
  @Tag("storage")
  void differenceIsASaleOfItsOwnDayButNoFurtherOrder() {
    received("c", 1_000);
    Totals first = totals();
    clock.advance(Duration.ofDays(1));
    edit(swap().addFee(Money.of(90)));
    received("d", 390);
    long edit = engine.orders().details(order).orElseThrow().edits().get(0).id();

    assertThat(totals()).isEqualTo(first);
    assertThat(totalsOfDay(1))
        .isEqualTo(
            new Totals(
                0,
                new Amounts(Money.ZERO, Money.of(390)),
                Money.ZERO,
                Money.of(90),
                Amounts.ZERO,
                Money.ZERO,
                Amounts.ZERO));
    assertThat(engine.reports().invoices(DAY, DAY.plusDays(1), ZoneOffset.UTC))
        .extracting(
            Invoice::type, each -> each.gross().amount(), Invoice::editId, Invoice::creditNoteId)
        .containsExactly(
            tuple(Invoice.Type.INVOICE, 1_000L, null, null),
            tuple(Invoice.Type.INVOICE, 890L, edit, null),
            tuple(Invoice.Type.CREDIT_NOTE, -500L, null, edit));
  }

  @Test
  @Tag("storage")
  void customerAtHerLimitChangesASizeButGetsNoMore() {
    NewProduct coat =
        NewProduct.of("Acme", "Coat").option("M", Money.of(500), 9).option("L", Money.of(700), 9);
    List<ProductOption> sizes = engine.catalog().add(coat).orElseThrow().options();
    ProductOptionId medium = sizes.get(0).id();
    ProductOptionId large = sizes.get(1).id();
    engine.catalog().limitPerCustomer(List.of(medium, large), 1).orElseThrow();
    order = engine.orders().checkout(cart(ada, medium, 1)).orElseThrow().id();
    NewEdit larger = NewEdit.empty().remove(medium, 1).add(large, 1);
    assertThat(tryEdit(NewEdit.empty().add(large, 1)).rejection())
        .containsInstanceOf(CustomerLimitReached.class);

    edit(larger);
    assertThat(engine.audit().drifts()).isEmpty();
    engine.orders().dropEdit(order).orElseThrow();
    edit(larger);
    engine.orders().pay(order).orElseThrow();

    assertThat(engine.orders().place(cart(ada, medium, 1)).rejection())
        .containsInstanceOf(CustomerLimitReached.class);
    cancel();
    assertThat(engine.orders().place(cart(ada, medium, 1)).isAccepted()).isTrue();
  }

  @Test
  void eachObstacleHasItsCause() {
    assertNotEditable(swap(), NotEditable.Cause.UNPAID);
    received("c", 1_000);
    assertNotEditable(NewEdit.empty().remove(mug, 2), NotEditable.Cause.NO_UNITS_LEFT);
    assertNotEditable(swap().tax(TaxRates.percentIncluded(10)), NotEditable.Cause.TAX_RATES);
    assertRejected(() -> tryEdit(NewEdit.empty().add(cup, 6)), new OutOfStock(cup, 6, 5));
    assertRejected(
        () -> tryEdit(swap().expectDifference(Money.of(299))),
        new PaymentAmountChanged(Money.of(299), Money.of(300)));
    assertThat(tryEdit(NewEdit.empty().remove(mug, 3)).rejection())
        .containsInstanceOf(TooManyReturned.class);
    assertThat(tryEdit(NewEdit.empty().addFee(Money.of(5_001)).fromBalance()).rejection())
        .containsInstanceOf(InsufficientBalance.class);
    assertThat(tryEdit(NewEdit.empty().addFee(Money.of(Long.MAX_VALUE))).rejection())
        .containsInstanceOf(AmountOutOfRange.class);
    assertBadArgument(() -> tryEdit(NewEdit.empty()).orElseThrow(), "edit", "add or remove");
    shipOne("parcel");
    assertNotEditable(swap(), NotEditable.Cause.SHIPPED);
    order = place(0);
    cancel();
    assertNotEditable(swap(), NotEditable.Cause.ENDED);
  }

  @Test
  void editedOrderHasAtMostAsManyItemsAsACart() {
    received("c", 1_000);
    NewEdit full = NewEdit.empty();
    for (int items = 1; items < Checkout.MAX_ITEMS; items++) {
      full = full.add(ProductOptionId.of(Integer.MAX_VALUE - items), 1);
    }

    assertThat(tryEdit(full).rejection()).containsInstanceOf(ProductOptionNotFound.class);
    assertNotEditable(full.add(cup, 1), NotEditable.Cause.TOO_MANY_ITEMS);
  }

  @Test
  void taxedOrderNeedsLikeRatesAndItsFeeKeepsItsRate() {
    Checkout taxed = cart(ada, mug, 1).addFee(Money.of(100)).tax(TaxRates.percentAdded(10));
    order = engine.orders().checkout(taxed).orElseThrow().id();
    NewEdit express = NewEdit.empty().addFee(Money.of(200));

    assertNotEditable(express, NotEditable.Cause.TAX_RATES);
    assertNotEditable(express.tax(TaxRates.percentIncluded(10)), NotEditable.Cause.TAX_RATES);
    assertThat(edit(express.tax(TaxRates.percentAdded(25))).toPay()).isEqualTo(Money.of(220));
  }

  @Test
  void pendingEditIsNeitherReplacedNorRepricedNorAcceptedUnpaid() {
    pendingSwap();
    IssuedCouponId coupon = issued(ada, 100);

    assertRejected(
        () -> engine.orders().place(cart(ada, mug, 1).replacing(order)),
        new NotReplaceable(order, OrderState.AWAITING_PAYMENT));
    assertThat(engine.orders().applyCoupon(order, coupon).isAccepted()).isFalse();
    assertRejected(
        () -> engine.orders().acceptUnpaid(order),
        new NotEditable(order, NotEditable.Cause.EDIT_PENDING));
    assertThat(engine.orders().waive(order, "waiver").isAccepted()).isFalse();
    assertThat(engine.payments().writeOff(order).fold(Order::hasPendingEdit, rejection -> true))
        .isTrue();
  }

  @Test
  @Tag("storage")
  void shipmentThatOvertakesTheEditKeepsTheOrder() {
    received("c", 1_000);
    try (OrderingEngine slow = overtakenBy(() -> engine.orders().ship(order).orElseThrow())) {
      assertThat(slow.orders().edit(order, swap(), "k").rejection())
          .contains(new NotEditable(order, NotEditable.Cause.SHIPPED));
    }
    assertThat(stock(cup)).isEqualTo(5);
  }

  @Test
  @Tag("storage")
  void editThatOvertakesTheShipmentStopsIt() {
    received("c", 1_000);
    try (OrderingEngine slow = overtakenBy(() -> edit(swap()))) {
      assertThat(slow.orders().ship(order).rejection()).containsInstanceOf(NotShippable.class);
    }
  }

  @Test
  @Tag("storage")
  void paymentThatOvertakesTheDeadlineAppliesTheEdit() {
    pendingSwap();
    clock.advance(UNPAID_FOR);
    try (OrderingEngine slow = overtakenBy(() -> received("d", 300))) {
      expire(slow);
    }
    assertThat(edits()).containsExactly(Edit.State.APPLIED);
    assertThat(pending()).isEmpty();
  }

  @Test
  @Tag("storage")
  void deadlineThatOvertakesThePaymentRefundsIt() {
    pendingSwap();
    clock.advance(UNPAID_FOR);
    try (OrderingEngine slow = overtakenBy(() -> expire(engine))) {
      receive(slow, order, "d", 300);
    }
    assertAsBefore();
    assertThat(pendingRefunds()).containsExactly("d 300");
  }

  @Test
  @Tag("storage")
  void editThatOvertakesTheCancellationIsReleasedAndRefunded() {
    received("c", 1_000);
    Runnable paidEdit =
        () -> {
          edit(swap());
          received("d", 300);
          edit(NewEdit.empty().add(cup, 2));
        };
    try (OrderingEngine slow = overtakenBy(paidEdit)) {
      slow.orders().cancel(order).orElseThrow();
    }
    assertThat(edits()).containsExactly(Edit.State.APPLIED, Edit.State.DROPPED);
    assertThat(stock(cup)).isEqualTo(5);
    assertThat(pendingRefunds()).containsExactlyInAnyOrder("c 1000", "d 300");
  }

  @Test
  @Tag("storage")
  void editThatOvertakesAWebhookIsPaidByIt() {
    received("c", 1_000);
    try (OrderingEngine slow = overtakenBy(() -> edit(swap()))) {
      receive(slow, order, "d", 300);
    }
    assertThat(edits()).containsExactly(Edit.State.APPLIED);
  }
}
