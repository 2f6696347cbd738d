package io.orderingengine.internal.command;

import io.orderingengine.order.OrderId;
import io.orderingengine.order.Refund;
import io.orderingengine.order.TooMuchRefunded;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.value.Money;
import java.time.Instant;

/** Refunds an amount of a paid order without taking back units. */
public final class RefundMoney extends RefundCommand {
  /** The kind, stored with its idempotency keys. */
  public static final String KIND = "refund money";

  private final Money amount;

  public RefundMoney(KnownOrder order, Money amount) {
    super(order);
    this.amount = amount;
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public void describe(Content content) {
    content.number(known.order().id()).number(amount.amount());
  }

  @Override
  public RowKeys keys() {
    return name().build();
  }

  @Override
  Decision<Refund> decide(OrderRows present, Rows rows, Instant now, Ids ids) {
    long left = present.order().paymentAmount() - SplitAmount.refunded(present);
    if (amount.amount() > left) {
      OrderId id = OrderId.of(present.order().id());
      return Decision.reject(new TooMuchRefunded(id, amount, Money.of(left)));
    }
    return accept(
        present,
        present.order().refunded(amount.amount(), now),
        present.items(),
        rows,
        now,
        ids,
        Changes.builder());
  }
}
