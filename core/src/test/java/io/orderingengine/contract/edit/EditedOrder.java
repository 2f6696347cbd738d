package io.orderingengine.contract.edit;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.edit.EditModel.Item;
import io.orderingengine.contract.edit.EditModel.Wish;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Edit;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.report.OpenWork;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** One order in an engine and in the {@link EditModel}, and the provider of its cards. */
public final class EditedOrder implements AutoCloseable {
  static final LocalDate FIRST_DAY = LocalDate.of(2026, 3, 1);
  static final long BALANCE = 1_000_000;
  static final long STOCK = 100;

  final ContractClock clock = new ContractClock(FIRST_DAY.atStartOfDay(ZoneOffset.UTC).toInstant());
  final Map<Item, ProductOptionId> options = new EnumMap<>(Item.class);

  /** What each card has paid, less the refunds that the provider has made. */
  final Map<String, Long> cards = new LinkedHashMap<>();

  final EditStart start;
  final EditModel model;
  final OrderingEngine engine;
  final UserId user;
  final OrderId id;
  private final EditBooks books = new EditBooks(this);
  private int keys;

  /**
   * Buys the order in an empty store.
   *
   * @param view wraps the engine
   */
  public EditedOrder(EditStart start, OrderingStore store, UnaryOperator<OrderingEngine> view) {
    this.start = start;
    model = new EditModel(start);
    engine =
        view.apply(
            OrderingEngine.builder()
                .manualMaintenance()
                .store(store)
                .clock(clock)
                .events(true)
                .refundHandler(this::refund)
                .build());
    user =
        engine
            .users()
            .register(NewUser.named("Ada").openingBalance(Money.of(BALANCE)))
            .orElseThrow()
            .id();
    for (Item item : Item.values()) {
      NewProduct product = NewProduct.named(item.name(), Money.of(item.price), STOCK);
      options.put(item, engine.catalog().add(product).orElseThrow().onlyOption().id());
    }
    CouponId coupon = engine.coupons().create(NewCoupon.of(Money.of(700), 1)).orElseThrow().id();
    Checkout cart =
        Checkout.by(user)
            .item(options.get(Item.COAT), 2)
            .item(options.get(Item.MUG), 1)
            .addFee(Money.of(EditModel.FEE))
            .claimCoupon(coupon);
    id = buy(rates().map(cart::tax).orElse(cart));
  }

  private OrderId buy(Checkout cart) {
    Orders orders = engine.orders();
    return switch (start.paid()) {
      case FROM_BALANCE -> orders.checkout(cart).orElseThrow().id();
      case NOT_YET -> orders.acceptUnpaid(orders.place(cart).orElseThrow().id()).orElseThrow().id();
      case BY_CARD, BY_BOTH -> {
        Money part = Money.of(start.paid() == EditStart.Paid.BY_BOTH ? 4_000 : 0);
        Order placed = orders.place(cart.fromBalance(part)).orElseThrow();
        yield charge(placed.id(), model.price() - part.amount());
      }
    };
  }

  private Optional<TaxRates> rates() {
    return switch (start.tax()) {
      case NONE -> Optional.empty();
      case INCLUDED -> Optional.of(TaxRates.percentIncluded(25));
      case ADDED -> Optional.of(TaxRates.percentAdded(25));
    };
  }

  public void perform(EditAction action) {
    clock.advance(Duration.ofSeconds(1));
    action.perform(this);
  }

  /** Asserts that the order, the stock, the money and the reports agree with the model. */
  public void check() {
    books.compare();
  }

  /** Lets any pending edit expire, and asserts that the order then ships, and no work is left. */
  public void end() {
    perform(EditAction.NEXT_DAY);
    if (model.isHeld) {
      perform(EditAction.TOGGLE_HOLD);
    }
    perform(EditAction.SHIP);
    perform(EditAction.PAY_BY_CARD);
    perform(EditAction.NEXT_DAY);
    check();
    assertThat(model.state()).isIn(OrderState.SHIPPED, OrderState.CANCELLED);
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 0, 0, 0, 0));
    assertThat(engine.audit().drifts()).isEmpty();
  }

  /** Describes the state without ids and times, so that equal states merge. */
  public String state() {
    return model
        + " "
        + cards.values()
        + " "
        + engine.payments().pendingRefunds(id).size()
        + " "
        + today();
  }

  public Instant now() {
    return clock.instant();
  }

  LocalDate today() {
    return LocalDate.ofInstant(now(), ZoneOffset.UTC);
  }

  void edit(Wish wish) {
    NewEdit edit = NewEdit.empty().addFee(Money.of(wish.fee()));
    edit = wish.added() == null ? edit : edit.add(options.get(wish.added()), 1);
    edit = wish.removed() == null ? edit : edit.remove(options.get(wish.removed()), 1);
    edit = rates().map(edit::tax).orElse(edit);
    edit = wish.isFromBalance() ? edit.fromBalance() : edit;
    Outcome<Edit> quote = engine.orders().quoteEdit(id, edit);
    Outcome<Order> outcome = engine.orders().edit(id, edit, newKey());
    assertThat(quote.rejection()).isEqualTo(outcome.rejection());
    if (isAccepted(outcome, model.takes(wish))) {
      assertThat(quote.orElseThrow().difference().amount()).isEqualTo(model.difference(wish));
      model.edit(wish);
      assertThat(quote.orElseThrow().state())
          .isEqualTo(model.pending == null ? Edit.State.APPLIED : Edit.State.PENDING);
    }
  }

  void receive(long amount) {
    charge(id, amount);
    model.receive(amount);
  }

  private OrderId charge(OrderId order, long amount) {
    String card = "card-" + cards.size();
    cards.put(card, amount);
    return engine
        .payments()
        .record(order, PaymentEvent.received(card, Money.of(amount)))
        .orElseThrow()
        .id();
  }

  private String refund(RefundRequest request) {
    cards.merge(request.paymentId(), -request.amount().amount(), Long::sum);
    return "refund-" + request.key();
  }

  void payFromBalance() {
    if (model.due() > 0) {
      engine.orders().pay(id).orElseThrow();
      model.receive(model.due());
    }
  }

  void drop() {
    engine.orders().dropEdit(id).orElseThrow();
    model.drop();
  }

  /** Leaves one unit, because an empty order follows other rules. */
  void returnCoat() {
    if (model.count(Item.COAT) > 0 && model.count() > 1) {
      NewRefund refund = NewRefund.empty().item(ReturnedItem.toStock(options.get(Item.COAT), 1));
      if (isAccepted(engine.orders().grantRefund(id, refund, newKey()), model.pending == null)) {
        model.takeBack(Item.COAT);
      }
    }
  }

  void toggleHold() {
    if (!model.isCancelled && !model.isShipped) {
      (model.isHeld
              ? engine.orders().releaseHold(id, "review")
              : engine.orders().hold(id, "review"))
          .orElseThrow();
      model.isHeld = !model.isHeld;
    }
  }

  void ship(boolean hasLeft) {
    NewShipment parcel = hasLeft ? NewShipment.ofRest().alreadyLeft() : NewShipment.ofRest();
    boolean isFree = hasLeft || (!model.isHeld && model.pending == null);
    if (isAccepted(
        engine.orders().ship(id, parcel, newKey()),
        isFree && !model.isCancelled && !model.isShipped)) {
      model.drop();
      model.isShipped = true;
      model.isHeld = false;
    }
  }

  void cancel() {
    if (!model.isCancelled && isAccepted(engine.orders().cancel(id), !model.isShipped)) {
      model.cancel();
      model.isHeld = false;
    }
  }

  /** The first run drops an overdue edit, and the second sends what was paid for it. */
  void nextDay() {
    books.closeDay();
    clock.advance(Duration.ofDays(1));
    for (int run = 0; run < 2; run++) {
      assertThat(engine.maintenance().runOnce().failures()).isEmpty();
    }
    model.drop();
  }

  private static boolean isAccepted(Outcome<?> outcome, boolean expected) {
    assertThat(outcome.isAccepted()).as("%s", outcome).isEqualTo(expected);
    return expected;
  }

  private String newKey() {
    return "id-" + ++keys;
  }

  @Override
  public void close() {
    engine.close();
  }
}
