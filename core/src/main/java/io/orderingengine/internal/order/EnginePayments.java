package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.mapper.LedgerConverter;
import io.orderingengine.internal.order.mapper.OrderPart;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.Transfers;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

public final class EnginePayments implements Payments {
  private final OrderGateway calls;
  private final CommandGateway gateway;
  private volatile Runnable afterRetry = () -> {};

  public EnginePayments(OrderGateway calls) {
    this.calls = calls;

    gateway = calls.gateway();
  }

  @Override
  public Outcome<Order> record(OrderId orderId, PaymentEvent event) {
    return calls.record(orderId, Require.present("event", event));
  }

  @Override
  public Outcome<Order> recordTransfer(OrderId orderId, String reference, Money amount) {
    TransferOperations.requireValid(reference, amount);
    CommandLookup<Order> lookup =
        queries ->
            calls
                .lookup(
                    orderId,
                    TransferOperations.record(Transfers.spelling(reference, queries), amount),
                    null)
                .command(queries);
    return calls.run(PaymentOperations.RECORD, Require.present("orderId", orderId), lookup);
  }

  @Override
  public Optional<Transfer> findTransfer(String reference) {
    return Require.canMatch("reference", reference)
        ? gateway
            .reader()
            .read(queries -> Transfers.uses(Transfers.spelling(reference, queries), queries))
            .stream()
            .reduce((earlier, later) -> later)
        : Optional.empty();
  }

  @Override
  public List<Transfer> transfers(OrderId orderId) {
    return calls.finder().load(orderId, Transfers.SELECTION).map(Transfers::of).orElse(List.of());
  }

  @Override
  public Outcome<Order> correctPayment(OrderId orderId, String paymentId, Money total) {
    Require.text("paymentId", paymentId, Require.TEXT);
    Require.notNegative("total", Require.present("total", total).amount());
    return calls.run(orderId, TransferOperations.correct(paymentId, total.amount()));
  }

  @Override
  public Outcome<Order> open(OrderId orderId, String paymentId) {
    return calls.run(
        orderId, PaymentOperations.open(Require.text("paymentId", paymentId, Require.TEXT)));
  }

  @Override
  public Outcome<Order> close(OrderId orderId, String paymentId) {
    Require.text("paymentId", paymentId, Require.TEXT);
    return calls.run(orderId, PaymentOperations.close(paymentId));
  }

  @Override
  public List<String> openPayments(OrderId orderId) {
    return calls
        .finder()
        .load(orderId, OrderSelection.onDemand(OrderParts.of(OrderPart.OPEN_PAYMENTS)).unverified())
        .stream()
        .flatMap(order -> order.openPayments().stream())
        .map(OpenPaymentRow::reference)
        .toList();
  }

  @Override
  public List<RecordedPaymentEvent> history(OrderId orderId) {
    return calls
        .finder()
        .load(orderId, OrderSelection.of(OrderParts.LEDGER))
        .map(LedgerConverter::history)
        .orElse(List.of());
  }

  @Override
  public List<PendingRefund> pendingRefunds(OrderId orderId) {
    long id = Require.present("orderId", orderId).value();

    return LedgerConverter.pendingRefunds(
        gateway.reader().read(queries -> queries.ofOrders(Table.REPAYMENTS, RowIds.of(id))),
        gateway.reader().now());
  }

  @Override
  public Page<PendingRefund> pendingRefunds(PageRequest request) {

    return gateway
        .reader()
        .page(
            request,
            StoreQueries::dueRepayments,
            QueryGateway::position,
            row -> LedgerConverter.pendingRefund(row, gateway.reader().now()));
  }

  @Override
  public Outcome<Order> retryRefund(long refundId) {
    Outcome<Order> outcome = onRefund(refundId, PaymentOperations.retryRefund(refundId), null);
    afterRetry.run();
    return outcome;
  }

  /** Sets the action that runs after each call of {@link #retryRefund}. */
  public void afterRetry(Runnable action) {
    afterRetry = action;
  }

  @Override
  public Outcome<Order> recordManualRefund(long refundId) {
    return onRefund(refundId, PaymentOperations.recordManualRefund(refundId), null);
  }

  @Override
  public Outcome<Order> settleAsStoreCredit(long refundId, String key) {
    Require.key(key);
    return onRefund(refundId, PaymentOperations.settleAsStoreCredit(refundId), key);
  }

  @Override
  public Outcome<Order> refundStoreCredit(OrderId orderId, String key) {
    return refundStoreCredit(orderId, Money.of(PaymentOperations.ALL_CREDIT), key);
  }

  @Override
  public Outcome<Order> refundStoreCredit(OrderId orderId, Money most, String key) {
    Require.positive("most", Require.present("most", most).amount());
    Require.key(key);
    return calls.run(orderId, PaymentOperations.refundStoreCredit(most.amount()), key);
  }

  @Override
  public Outcome<Order> confirmRefundNotMade(long refundId) {
    return onRefund(refundId, PaymentOperations.confirmRefundNotMade(refundId), null);
  }

  @Override
  public Outcome<Order> collect(OrderId orderId, String key) {
    return calls.run(orderId, OrderOperation.collect(null), key);
  }

  @Override
  public Outcome<Order> collect(OrderId orderId, Money amount, String key) {
    Require.positive("amount", Require.present("amount", amount).amount());
    return calls.run(orderId, OrderOperation.collect(amount), key);
  }

  @Override
  public Outcome<Order> writeOff(OrderId orderId) {
    return calls.run(orderId, OrderOperation.writeOff());
  }

  @Override
  public Payments ifVersion(long version) {
    return with(calls.options().ifVersion(version));
  }

  @Override
  public Payments withReason(String reason) {
    return with(calls.options().withReason(reason));
  }

  @Override
  public Payments dryRun() {
    return with(calls.options().dryRun());
  }

  private EnginePayments with(OrderChangeOptions options) {
    var view = new EnginePayments(calls.with(options));
    view.afterRetry = afterRetry;
    return view;
  }

  private Outcome<Order> onRefund(
      long refundId, OrderOperation<Order> operation, @Nullable String key) {
    Require.positive("refundId", refundId);
    return calls.runOnOwner(
        OrderGateway.ownerOfRefund(refundId), new RefundNotPending(refundId), operation, key);
  }

  @Override
  public Optional<Order> findByOpenedPayment(String paymentId) {
    if (!Require.canMatch("paymentId", paymentId)) {
      return Optional.empty();
    }
    UniqueKey<OpenPaymentRow> key = Table.OPEN_PAYMENTS.key(paymentId);
    return calls
        .finder()
        .find(queries -> Optional.ofNullable(queries.find(key)).map(OpenPaymentRow::orderId));
  }
}
