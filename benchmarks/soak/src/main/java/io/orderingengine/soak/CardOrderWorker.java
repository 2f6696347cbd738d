package io.orderingengine.soak;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A child process that places card orders and then refunds or cancels most of them. Two of its
 * threads send the pending refunds to the provider.
 */
final class CardOrderWorker {
  private static final int SENDERS = 2;
  private static final long PAUSE = Duration.ofMillis(20).toNanos();

  private final OrderingEngine engine;
  private final CardProviderClient provider;

  private CardOrderWorker(OrderingEngine engine, CardProviderClient provider) {
    this.engine = engine;
    this.provider = provider;
  }

  static WorkerProcess start(SoakFixture shop, CardProviderClient provider, String url, String name)
      throws IOException {
    List<String> arguments =
        List.of(
            url,
            "" + shop.customer(),
            "" + shop.mug(),
            name,
            "" + provider.port(),
            provider.kind().name());
    return WorkerProcess.start(CardOrderWorker.class, arguments, line -> {});
  }

  /**
   * Runs the worker. The arguments are the JDBC URL, the user id, the option id, the idempotency
   * key prefix, the provider's port and the provider's kind.
   */
  public static void main(String[] arguments) throws Exception {
    RefundCrashSoak.hideFailedAttempts();
    ProductOptionId mug = ProductOptionId.of(arguments[2]);
    Checkout cart =
        Checkout.by(UserId.of(arguments[1]))
            .item(mug, 3)
            .addFee(Money.of(2))
            .fromBalance(Money.of(1));
    var provider =
        new CardProviderClient(
            Integer.parseInt(arguments[4]), FaultyCardProvider.Kind.valueOf(arguments[5]));
    WorkerProcess.work(
        arguments[0],
        (engine, caller, isOpen) -> {
          var seller = new CardOrderWorker(engine, provider);
          if (caller < SENDERS) {
            seller.sendRefunds(isOpen);
          } else {
            seller.sell(cart, arguments[3] + "-" + caller + "-", isOpen);
          }
        });
  }

  private void sell(Checkout cart, String keyPrefix, BooleanSupplier isOpen) {
    for (int i = 0; isOpen.getAsBoolean(); i++) {
      String key = keyPrefix + i;
      Order order =
          WorkerProcess.retryOnStoreFailure(() -> engine.orders().place(cart, key).orElseThrow());
      int payments = i % 5 == 0 ? 2 : 1;
      for (int payment = 0; payment < payments; payment++) {
        String paymentId = key + "-card-" + payment;
        Money first = Money.of(i % 3);
        charge(order, paymentId, first, first);
        charge(order, paymentId, order.toPay().minus(first), order.toPay());
      }
      int variant = i % 4;
      WorkerProcess.retryOnStoreFailure(() -> refundOrCancel(order, variant, key));
      System.out.println(key + " .");
    }
  }

  /**
   * Charges {@code amount} at the provider. Then records {@code total} in the engine as the
   * payment's cumulative received amount.
   */
  private void charge(Order order, String paymentId, Money amount, Money total) {
    provider.charge(order.id(), paymentId, amount);
    PaymentEvent received = PaymentEvent.received(paymentId, total);
    var unused =
        WorkerProcess.retryOnStoreFailure(
            () -> engine.payments().record(order.id(), received).orElseThrow());
  }

  private OrderId refundOrCancel(Order order, int variant, String key) {
    ProductOptionId mug = order.items().get(0).optionId();
    if (variant == 1) {
      engine.orders().refundGoodwill(order.id(), Money.of(2), key).orElseThrow();
    } else if (variant == 2) {
      List<ReturnedItem> one = List.of(ReturnedItem.toStock(mug, 1));
      engine.orders().grantRefund(order.id(), NewRefund.empty().items(one), key).orElseThrow();
    } else if (variant == 3) {
      engine.orders().cancel(order.id(), key).orElseThrow();
    }
    return order.id();
  }

  private void sendRefunds(BooleanSupplier isOpen) {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(provider);
    while (isOpen.getAsBoolean()) {
      MaintenanceReport report = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
      if (!report.failures().stream().allMatch(failure -> isExpected(failure.cause()))) {
        report.orElseThrow();
      }
      if (!report.hasMore()) {
        LockSupport.parkNanos(PAUSE);
      }
    }
  }

  /** Returns whether a failure is an expected result of a killed server or a dropped response. */
  private static boolean isExpected(Throwable failure) {
    return failure instanceof StoreException
        || failure instanceof OutcomeUnknownException
        || failure instanceof IOException
        || failure instanceof UncheckedIOException;
  }
}
