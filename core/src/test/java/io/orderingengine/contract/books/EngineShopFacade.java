package io.orderingengine.contract.books;

import static io.orderingengine.contract.support.TestKeys.newKey;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * A {@link ShopFacade} backed by a real engine. Also works with the engine classes of schema
 * version 6.
 */
public class EngineShopFacade implements ShopFacade {
  protected final OrderingEngine engine;

  public EngineShopFacade(OrderingEngine engine) {
    this.engine = engine;
  }

  @Override
  public long register(long balance) {
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(balance));
    return engine.users().register(user).orElseThrow().id().value();
  }

  @Override
  public long addOption(long price) {
    NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(price), 10_000);
    return engine.catalog().add(mug).orElseThrow().options().get(0).id().value();
  }

  @Override
  public Voucher issue(long user, long amount, int percent) {
    NewCoupon terms =
        percent > 0 ? NewCoupon.percent(percent, 1) : NewCoupon.of(Money.of(amount), 1);
    CouponId coupon = engine.coupons().create(terms).orElseThrow().id();
    long id = engine.coupons().issue(coupon, UserId.of(user)).orElseThrow().id().value();
    return new Voucher(id, amount, percent);
  }

  @Override
  public boolean changeBalance(long user, long change) {
    return change > 0
        ? engine.balances().topUp(UserId.of(user), Money.of(change)).isAccepted()
        : engine.balances().withdraw(UserId.of(user), Money.of(-change)).isAccepted();
  }

  @Override
  public long order(Cart cart) {
    Checkout checkout = Checkout.by(UserId.of(cart.user()));
    for (Line line : cart.lines()) {
      var option = ProductOptionId.of(line.option());
      checkout =
          checkout
              .item(option, line.units())
              .addCharge(option, Money.of(line.charge()))
              .addDiscount(option, Money.of(line.discount()));
    }
    checkout = checkout.addDiscount(Money.of(cart.discount())).addFee(Money.of(cart.fee()));
    if (cart.coupon() != null) {
      checkout = checkout.coupon(IssuedCouponId.of(cart.coupon().id()));
    }
    Orders orders = orders(cart.reason());
    Outcome<Order> outcome =
        cart.payWithin() == null
            ? orders.checkout(checkout)
            : orders.place(
                checkout.fromBalance(Money.of(cart.points())).payWithin(cart.payWithin()));
    return outcome.isAccepted() ? outcome.orElseThrow().id().value() : 0;
  }

  @Override
  public boolean run(Call call) {
    Orders orders = orders(call.reason());
    var id = OrderId.of(call.order());
    Money amount = Money.of(call.amount());
    Outcome<?> outcome =
        switch (call.verb()) {
          case RECEIVED, REFUNDED, REFUND_FAILED, REVERSED, REINSTATED ->
              payments(call.reason()).record(id, event(call));
          case PAY -> orders.pay(id);
          case PAY_FROM_BALANCE -> orders.payFromBalance(id, amount);
          case APPLY_COUPON -> orders.applyCoupon(id, IssuedCouponId.of(call.subject()));
          case REMOVE_COUPON -> orders.removeCoupon(id);
          case CHANGE_DEADLINE -> orders.changeDeadline(id, Instant.ofEpochSecond(call.subject()));
          case ACCEPT_UNPAID -> orders.acceptUnpaid(id);
          case SHIP -> orders.ship(id);
          case SHIP_PART -> orders.ship(id, shipment(call), call.reference());
          case VOID_SHIPMENT -> orders.voidShipment(id, shipmentId(id, call.reference()));
          case REFUND -> RenamedCalls.refundGoodwill(orders, id, amount, newKey());
          case REFUND_ITEMS -> RenamedCalls.refundItems(orders, id, List.of(item(call)), newKey());
          case REFUND_SHIPPED ->
              RenamedCalls.refundItems(orders, id, List.of(item(call).fromCustomer()), newKey());
          case REFUND_UNSHIPPED ->
              RenamedCalls.refundItems(orders, id, List.of(item(call).neverShipped()), newKey());
          case REFUND_MANUALLY -> payments(call.reason()).recordManualRefund(call.subject());
          case CANCEL -> orders.cancel(id);
          case RETURN_UNPAID -> orders.returnUnpaid(id);
          case RETURN_COUPON -> orders.returnCoupon(id);
          case RETURN_ALL_UNPAID -> orders.returnAllUnpaid(id);
          case WAIVE -> orders.waive(id, call.reference());
          case WAIVE_PART -> orders.waive(id, amount, call.reference());
          case WRITE_OFF -> payments(call.reason()).writeOff(id);
          case COLLECT -> payments(call.reason()).collect(id, call.reference());
          case COLLECT_PART -> payments(call.reason()).collect(id, amount, call.reference());
        };
    return outcome.isAccepted();
  }

  private Orders orders(String reason) {
    return reason == null ? engine.orders() : engine.orders().withReason(reason);
  }

  private Payments payments(String reason) {
    return reason == null ? engine.payments() : engine.payments().withReason(reason);
  }

  private static PaymentEvent event(Call call) {
    var type = PaymentEvent.Type.valueOf(call.verb().name());
    return new PaymentEvent(type, call.payment(), call.reference(), Money.of(call.amount()), null);
  }

  private static NewShipment shipment(Call call) {
    return NewShipment.of(ProductOptionId.of(call.subject()), call.units())
        .reference(call.reference());
  }

  private long shipmentId(OrderId order, String reference) {
    for (Shipment shipment : RenamedCalls.shipments(engine.orders(), order)) {
      if (Objects.equals(shipment.reference(), reference)) {
        return shipment.id();
      }
    }
    throw new AssertionError("order %s has no shipment %s".formatted(order, reference));
  }

  private static ReturnedItem item(Call call) {
    return ReturnedItem.toStock(ProductOptionId.of(call.subject()), call.units())
        .keep(Money.of(call.amount()));
  }

  @Override
  public void expire() {
    engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();
  }

  @Override
  public List<OwedRefund> pendingRefunds(long order) {
    return engine.payments().pendingRefunds(OrderId.of(order)).stream()
        .map(each -> new OwedRefund(each.id(), order, each.paymentId(), each.amount().amount()))
        .toList();
  }

  @Override
  public void sendRefunds(Function<OwedRefund, String> provider) {
    RefundHandler handler =
        request -> {
          long order = request.orderId().value();
          String id =
              provider.apply(
                  new OwedRefund(0, order, request.paymentId(), request.amount().amount()));
          if (id == null) {
            throw Refusal.create();
          }
          return id;
        };
    MaintenanceSettings.of(engine.maintenance()).refundHandler(handler);
    for (var failure : engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()) {
      if (!(failure.cause() instanceof RefundRefusedException)) {
        throw new AssertionError(failure.cause());
      }
    }
  }

  /**
   * Creates a {@code RefundRefusedException}, which does not exist in the release with schema
   * version 6. This code is in a separate class so that verifying the outer class's bytecode does
   * not load the exception class.
   */
  private static final class Refusal {
    static RuntimeException create() {
      return new RefundRefusedException("the card is closed");
    }
  }
}
