package io.orderingengine.explorer;

import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TaxRates;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;

/**
 * Makes edits that end within one step, so that they meet every other action. {@link EditPath}
 * explores what can happen while an edit is pending.
 */
record EditDesk(SmallShop shop) {
  private static final long FEE = 120;

  boolean mayEdit() {
    return shop.order().canCancel()
        && shop.order().state() != OrderState.AWAITING_PAYMENT
        && shop.warehouse.parcels.isEmpty()
        && shop.provider.unrecorded.isEmpty()
        && shop.warehouse.unrecorded.isEmpty();
  }

  void raiseFee(boolean isByCard) {
    NewEdit edit =
        NewEdit.empty().addFee(Money.of(shop.cart == Cart.TAX_ADDED ? FEE * 100 / 120 : FEE));
    Outcome<Order> outcome = edit(isByCard ? edit : edit.fromBalance());
    if (outcome.isAccepted()) {
      shop.bill.addedFee += FEE;
      if (outcome.orElseThrow().hasPendingEdit()) {
        shop.provider.receive(FEE);
        shop.clerk.recordWebhooks();
        shop.require(
            !shop.order().hasPendingEdit(), "the payment of its difference applies an edit");
      }
    }
  }

  void removeOne() {
    if (edit(NewEdit.empty().remove(shop.mug, 1)).isAccepted()) {
      shop.droppedOne();
    }
  }

  void addOneAndDrop() {
    Order before = shop.order();
    if (before.status() == OrderStatus.PAID
        && edit(NewEdit.empty().add(shop.mug, 1)).isAccepted()) {
      Order after = shop.orders.dropEdit(shop.id).orElseThrow();
      shop.require(
          after.items().equals(before.items()) && after.state() == before.state(),
          "a dropped edit leaves the order as it was");
    }
  }

  private Outcome<Order> edit(NewEdit edit) {
    TaxRates rates = shop.checkout().taxRates();
    return shop.orders.edit(shop.id, rates == null ? edit : edit.tax(rates), shop.newId());
  }
}
