package io.orderingengine.contract.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Refund;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/**
 * Base class for payment ledger tests. Provides a default engine, a fake provider and a placed
 * order that costs 1,000.
 */
public abstract class AbstractLedgerContract extends StoreContract {
  protected final FakeProvider provider = new FakeProvider();
  protected UserId ada;
  protected ProductOptionId mug;
  protected OrderId order;

  @BeforeEach
  void placeOrder() {
    ada = user(5_000);
    mug = option(500, 10_000);
    order = place(0);
  }

  /** Places an order for two mugs, and pays {@code fromBalance} of it from the balance. */
  protected final OrderId place(long fromBalance) {
    return engine
        .orders()
        .place(cart(ada, mug, 2).fromBalance(Money.of(fromBalance)))
        .orElseThrow()
        .id();
  }

  protected final Order record(PaymentEvent event) {
    return engine.payments().record(order, event).orElseThrow();
  }

  protected final Order received(String payment, long total) {
    return receive(engine, order, payment, total);
  }

  protected final Order reversed(String id, long amount) {
    return record(PaymentEvent.reversed("c", id, Money.of(amount)));
  }

  protected final Order reinstated(String id, long amount) {
    return record(PaymentEvent.reinstated("c", id, Money.of(amount)));
  }

  protected final Refund refund(long amount) {
    return engine.orders().refundGoodwill(order, Money.of(amount)).orElseThrow();
  }

  /** Grants a refund, and stores it as sent without the provider's id. */
  protected final void refundWithoutAnId(long amount) {
    refund(amount);
    StoredPayments.sentWithoutId(engine, store, pending().get(0).id());
  }

  protected final Order cancel() {
    return engine.orders().cancel(order).orElseThrow();
  }

  protected final Order current() {
    return engine.orders().find(order).orElseThrow();
  }

  protected final long amountDue() {
    return current().toPay().amount();
  }

  protected final List<PendingRefund> pending() {
    return engine.payments().pendingRefunds(order);
  }

  /** Returns the idempotency key under which a refund is sent. */
  protected final String keyOf(PendingRefund refund) {
    return store.queries().find(Table.REPAYMENTS, refund.id()).idempotencyKey();
  }

  /** Returns each pending refund, formatted as {@code "<paymentId> <amount>"}. */
  protected final List<String> pendingRefunds() {
    return pending().stream().map(refund -> refund.paymentId() + " " + refund.amount()).toList();
  }

  protected final int sendRefunds() {
    return sendRefunds(provider);
  }

  /** Runs the refund task once, and returns the number of refunds attempted. */
  protected final int sendRefunds(RefundHandler handler) {
    MaintenanceReport report = TestMaintenance.trySendRefunds(engine, handler);
    assertThat(report.failures())
        .as("failures, which only the provider may cause")
        .allSatisfy(failure -> assertThat(failure.cause()).isInstanceOf(IOException.class));
    return report.sentRefunds() + report.failures().size();
  }

  /** Runs the refund task every ten simulated minutes for the given duration. */
  protected final void sendRefundsFor(Duration time) {
    for (long minute = 0; minute <= time.toMinutes(); minute += 10) {
      sendRefunds();
      clock.advance(Duration.ofMinutes(10));
    }
  }

  protected final OrderingEngineBuilder anotherEngine() {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(fixture.open())
        .clock(clock)
        .events(true)
        .bestSellers(true);
  }

  /** Returns another engine, whose first commit waits until {@code competitor} has run. */
  protected final OrderingEngine overtakenBy(Runnable competitor) {
    var interleaving = new InterleavingStore(fixture.open());
    interleaving.beforeNextCommit(competitor);
    return engine(interleaving, clock);
  }
}
