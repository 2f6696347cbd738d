package io.orderingengine.internal.history;

import static io.orderingengine.order.OrderHistoryType.COUPON_RETURNED;
import static io.orderingengine.order.OrderHistoryType.OTHER_CHANGE;

import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderReason;
import io.orderingengine.spi.OrderReasonRow;
import java.util.List;

/** Gives each stored reason to the step that its command wrote, or makes it a step of its own. */
final class ReasonSteps {
  private ReasonSteps() {}

  /**
   * Adds the reasons. A command writes its reason last, so the reason's id is above its step's.
   *
   * @param steps in the order in which they were recorded, which this method keeps
   */
  static void add(List<OrderReasonRow> reasons, List<Step> steps) {
    for (OrderReasonRow reason : reasons) {
      Step step =
          steps.stream()
              .filter(each -> each.reason == null && each.id < reason.id())
              .filter(each -> each.time.equals(reason.createdAt()) && kindOf(each) == reason.kind())
              .reduce(
                  (first, second) ->
                      first.id == second.id || isSentByEngine(second) ? first : second)
              .orElse(null);
      if (step == null) {
        OrderHistoryType type =
            reason.kind() == OrderReason.Change.COUPON_RETURNED ? COUPON_RETURNED : OTHER_CHANGE;
        step = new Step(type, reason.createdAt(), reason.id());
        steps.add(step);
      }
      step.reason = reason.reason();
    }
    steps.sort(Step.RECORDED_FIRST);
  }

  /** Such a refund has the id of its pending row, which the reason's command may have written. */
  private static boolean isSentByEngine(Step step) {
    return step.wasOwed && step.is(OrderHistoryType.REFUND_SENT);
  }

  private static OrderReason.Change kindOf(Step step) {
    return switch (step.type) {
      case PLACED -> OrderReason.Change.PLACED;
      case COUPON_CHANGED -> OrderReason.Change.COUPON_CHANGED;
      case COUPON_RETURNED -> OrderReason.Change.COUPON_RETURNED;
      case ACCEPTED -> OrderReason.Change.ACCEPTED;
      case SHIPPED -> OrderReason.Change.SHIPPED;
      case SHIPMENT_VOIDED -> OrderReason.Change.SHIPMENT_VOIDED;
      case REFUNDED -> OrderReason.Change.REFUNDED;
      case CANCELLED, EXPIRED -> OrderReason.Change.CANCELLED;
      default -> OrderReason.Change.PAYMENT;
    };
  }
}
