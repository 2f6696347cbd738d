package io.orderingengine.explorer;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.edit.EditAction;
import io.orderingengine.contract.edit.EditStart;
import io.orderingengine.contract.edit.EditedOrder;
import io.orderingengine.spi.OrderingStore;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A sequence of actions on an order that can be edited. */
public record EditPath(EditStart start, List<EditAction> actions) {
  /** The states from which pairs of calls start. */
  public static final List<EditPath> STARTS =
      List.of(
          of(EditStart.Paid.BY_CARD, EditStart.Tax.INCLUDED),
          of(EditStart.Paid.BY_BOTH, EditStart.Tax.NONE, EditAction.UPSIZE),
          of(
              EditStart.Paid.FROM_BALANCE,
              EditStart.Tax.ADDED,
              EditAction.DOWNSIZE,
              EditAction.NEXT_DAY,
              EditAction.ADD_COAT,
              EditAction.PAY_SOME_BY_CARD),
          of(EditStart.Paid.NOT_YET, EditStart.Tax.INCLUDED, EditAction.UPSIZE));

  public static EditPath of(EditStart.Paid paid, EditStart.Tax tax, EditAction... actions) {
    return new EditPath(new EditStart(paid, tax), List.of(actions));
  }

  EditPath then(EditAction action) {
    return new EditPath(start, Stream.concat(actions.stream(), Stream.of(action)).toList());
  }

  public EditedOrder run(OrderingStore store, UnaryOperator<OrderingEngine> view) {
    var order = new EditedOrder(start, store, view);
    actions.forEach(order::perform);
    return order;
  }
}
