package io.orderingengine.internal.command;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;

/** Reserves a repayment that is due for one sender. The result says whether it was free. */
public record ClaimRepayment(long id, Duration time) implements Command<Boolean> {
  @Override
  public String kind() {
    return "claim repayment";
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().row(Table.REPAYMENTS, id).build();
  }

  @Override
  public Decision<Boolean> decide(Rows rows, Instant now, Ids ids) {
    RepaymentRow row = rows.find(Table.REPAYMENTS, id);
    if (row == null || !isFree(row, now)) {
      return Decision.accept(false, id, Changes.none());
    }
    RepaymentRow claimed = row.claimed(now.plus(time), now);
    return Decision.accept(
        true, id, Changes.builder().update(Table.REPAYMENTS, row, claimed).build());
  }

  private static boolean isFree(RepaymentRow row, Instant now) {
    return row.doneAt() == null
        && (row.claimedUntil() == null || !now.isBefore(row.claimedUntil()));
  }
}
