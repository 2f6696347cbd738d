package io.orderingengine.contract.model.drivers;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Executes the calls that change or expire unpaid orders on the real engine. */
final class UnpaidOrderDriver {
  private final OrderingEngine engine;
  private final ContractClock clock;
  private final EntityNumbers numbers;
  private Call.UseCloser script;

  UnpaidOrderDriver(OrderingEngine engine, ContractClock clock, EntityNumbers numbers) {
    this.engine = engine;
    this.clock = clock;
    this.numbers = numbers;
  }

  Outcome<Order> change(Call.ChangeCoupon c) {
    OrderId order = id(c.order());
    UserOrders own =
        c.user() == null
            ? null
            : engine.orders().forUser(UserId.of(numbers.id(Kind.USER, c.user())));
    if (c.issuedCoupon() == null) {
      return own == null ? engine.orders().removeCoupon(order) : own.removeCoupon(order);
    }
    IssuedCouponId coupon = IssuedCouponId.of(numbers.id(Kind.ISSUED, c.issuedCoupon()));
    return own == null
        ? engine.orders().applyCoupon(order, coupon)
        : own.applyCoupon(order, coupon);
  }

  Outcome<Order> change(Call.ChangeDeadline c) {
    return engine.orders().changeDeadline(id(c.order()), clock.instant().plusSeconds(c.seconds()));
  }

  Outcome<Order> open(Call.OpenPayment c) {
    return engine.payments().open(id(c.order()), c.reference());
  }

  Outcome<Order> close(Call.ClosePayment c) {
    return engine.payments().close(id(c.order()), c.reference());
  }

  String openPayments(Order order) {
    return ResultFormat.line(
        "open", number(order.id()), engine.payments().openPayments(order.id()));
  }

  String use(Call.UseCloser c) {
    script = c;
    return ResultFormat.NOTHING;
  }

  String expire() {
    return script == null
        ? ResultFormat.line("expired", runExpiry(), List.of())
        : expireWithCloser();
  }

  private int runExpiry() {
    return engine.maintenance().runOnce(MaintenanceTask.EXPIRY).expiredOrders();
  }

  private String expireWithCloser() {
    Map<OrderId, Integer> openPayments = new HashMap<>();
    for (long order = 1; numbers.isKnown(Kind.ORDER, order); order++) {
      openPayments.put(id(order), engine.payments().openPayments(id(order)).size());
    }
    var closer = new ScriptedCloser(script, openPayments);
    MaintenanceSettings.of(engine.maintenance()).paymentCloser(closer);
    int expired = runExpiry();
    if (ScriptedCloser.canFail(script)) {
      clock.advance(ScriptedCloser.LONGEST_BACKOFF);
    }
    return ResultFormat.line(
        "expired", expired, closer.requests.stream().map(this::line).sorted().toList());
  }

  private String line(CloseRequest request) {
    return ResultFormat.line(
        "close", number(request.orderId()), request.paymentId(), request.isWanted());
  }

  private long number(OrderId id) {
    return numbers.number(Kind.ORDER, id.value());
  }

  private OrderId id(long number) {
    return OrderId.of(numbers.id(Kind.ORDER, number));
  }
}
