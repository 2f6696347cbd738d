package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CUP;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.MUG_LINE;
import static io.orderingengine.internal.order.model.TestOrder.line;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Three mugs at 1,000 each, with a discount of 100 and a charge of 10, which do not divide. */
final class ValueSplitTest {
  private static final long CUP_LINE = 1_000;

  private final TestOrder order =
      placed(line(MUG, 3, new Line.Price(1_000, 0, 100, 10))).paidByCard().shipped();

  @Test
  void lastRefundTakesWhatRoundingHasLeft() {
    assertThat(order.takesBack(toStock(MUG, 1)).refundLines())
        .containsExactly(new ReturnedLine(MUG_LINE, 1, 1_000, 33, 3, 0));
    assertThat(order.takesBack(toStock(MUG, 1)).refundLines())
        .containsExactly(new ReturnedLine(MUG_LINE, 1, 1_000, 33, 3, 0));
    assertThat(order.takesBack(toStock(MUG, 1)).refundLines())
        .containsExactly(new ReturnedLine(MUG_LINE, 1, 1_000, 34, 4, 0));
    assertThat(order.note(1).ofLines()).isEqualTo(970);
    assertThat(order.note(1).charges()).isEqualTo(4);
  }

  @Test
  void refundedAndRemainingUnitsAddUpToTheLine() {
    assertThat(ValueSplit.refunded(order.facts().goods())).isEmpty();
    Goods goods = order.takesBack(toStock(MUG, 1)).facts().goods();

    assertThat(ValueSplit.refunded(goods))
        .containsExactly(new ReturnedLine(MUG_LINE, 1, 1_000, 33, 3, 0));
    assertThat(ValueSplit.remaining(goods))
        .containsExactly(new ReturnedLine(MUG_LINE, 2, 2_000, 67, 7, 0));
  }

  @Test
  void replacementIsSplitLikeTheLineThatItReplaces() {
    var ids = new AtomicLong(CUP_LINE);
    order.accepts(o -> o.exchange(toStock(MUG, 1), CUP, order.parts(), ids::getAndIncrement));
    assertThat(ValueSplit.refunded(order.facts().goods())).as("an exchange is no refund").isEmpty();

    assertThat(order.takesBack(toStock(CUP, 1)).refundLines())
        .containsExactly(new ReturnedLine(CUP_LINE, 1, 1_000, 33, 3, 0));
    assertThat(order.takesBack(toStock(MUG, 2)).refundLines())
        .containsExactly(new ReturnedLine(MUG_LINE, 2, 2_000, 67, 7, 0));
  }
}
