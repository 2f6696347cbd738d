package io.orderingengine.spring.console.internal.refund;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Exports the refunds that staff must transfer, oldest first. */
public record TransferExport(OrderingEngine engine) {
  public static final String FILE = "transfers.csv";

  private static final int BATCH_SIZE = 500;

  public CsvFile file(PageContext context) {
    return new CsvFile(
        "refunds-to-transfer.csv",
        List.of(
            context.translate(Message.ORDER),
            context.translate(Message.EXTERNAL_ID),
            context.translate(Message.CUSTOMER_ID),
            context.translate(Message.CREATED) + " (" + context.zone() + ")",
            context.translate(Message.REASON),
            context.translate(Message.REFERENCE),
            context.translate(Message.AMOUNT)),
        Page.stream(PageRequest.oldestFirst(BATCH_SIZE), engine.payments()::pendingRefunds)
            .filter(PendingRefund::awaitsTransfer)
            .map(this::row));
  }

  private List<@Nullable Object> row(PendingRefund refund) {
    Order order = engine.orders().find(refund.orderId()).orElseThrow();
    return Arrays.asList(
        order.id().value(),
        order.externalId(),
        order.userId().value(),
        refund.createdAt(),
        PendingRefundActions.reason(order, refund),
        refund.paymentId(),
        refund.amount());
  }
}
