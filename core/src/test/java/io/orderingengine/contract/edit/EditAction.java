package io.orderingengine.contract.edit;

import io.orderingengine.contract.edit.EditModel.Item;
import io.orderingengine.contract.edit.EditModel.Wish;
import java.util.function.Consumer;

/** What can happen to an {@link EditedOrder}. The model knows whether the engine must accept it. */
public enum EditAction {
  ADD_COAT(order -> order.edit(new Wish(Item.COAT, null, 0, false))),
  ADD_MUG_FROM_BALANCE(order -> order.edit(new Wish(Item.MUG, null, 200, true))),
  UPSIZE(order -> order.edit(new Wish(Item.LARGE_COAT, Item.COAT, 0, false))),
  DOWNSIZE(order -> order.edit(new Wish(Item.MUG, Item.COAT, 0, false))),
  SWAP_FOR_NOTHING(order -> order.edit(new Wish(Item.MUG, Item.COAT, 1_700, false))),
  RAISE_FEE(order -> order.edit(new Wish(null, null, 200, false))),
  REMOVE_MUG(order -> order.edit(new Wish(null, Item.MUG, 0, false))),
  PAY_BY_CARD(order -> order.receive(Math.max(100, order.model.due()))),
  PAY_SOME_BY_CARD(order -> order.receive(150)),
  OVERPAY_BY_CARD(order -> order.receive(order.model.due() + 300)),
  PAY_FROM_BALANCE(EditedOrder::payFromBalance),
  DROP(EditedOrder::drop),
  RETURN_COAT(EditedOrder::returnCoat),
  TOGGLE_HOLD(EditedOrder::toggleHold),
  SHIP(order -> order.ship(false)),
  HAS_LEFT(order -> order.ship(true)),
  CANCEL(EditedOrder::cancel),
  NEXT_DAY(EditedOrder::nextDay);

  @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
  private final Consumer<EditedOrder> effect;

  EditAction(Consumer<EditedOrder> effect) {
    this.effect = effect;
  }

  /** Returns whether the action prevents further edits. */
  public boolean isFinal() {
    return this == SHIP || this == HAS_LEFT || this == CANCEL;
  }

  void perform(EditedOrder order) {
    effect.accept(order);
  }
}
