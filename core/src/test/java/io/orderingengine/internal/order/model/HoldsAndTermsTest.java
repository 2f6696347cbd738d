package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NothingToHold;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderOnHold;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.TooManyHolds;
import io.orderingengine.order.WaitsForStock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HoldsAndTermsTest {
  @Test
  void orderShipsAfterItsLastHoldIsReleased() {
    TestOrder order = placed().paidByCard().accepts(o -> o.hold("review"));
    assertThat(order.change()).isEqualTo(ChangeType.HOLD_PLACED);
    order
        .accepts(o -> o.hold("address"))
        .ignores(o -> o.hold("review"))
        .rejects(SalesOrder::ship, new OrderOnHold(ID, List.of("address", "review")))
        .accepts(o -> o.releaseHold("address"))
        .ignores(o -> o.releaseHold("address"))
        .rejects(SalesOrder::ship, new OrderOnHold(ID, List.of("review")));
    assertThat(order.state()).isEqualTo(OrderState.ON_HOLD);

    assertThat(order.accepts(o -> o.releaseHold("review")).change())
        .isEqualTo(ChangeType.HOLD_RELEASED);
    assertThat(order.shipped().state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void parcelThatHasLeftPassesAHoldAndLeavesNothingToHold() {
    placed()
        .paidByCard()
        .accepts(o -> o.hold("review"))
        .accepts(o -> o.ship(NewShipment.ofRest().alreadyLeft(), Map.of()))
        .rejects(o -> o.hold("address"), new NothingToHold(ID, OrderState.SHIPPED));
  }

  @Test
  void holdsAreLimited() {
    TestOrder order = placed();
    for (int i = 0; i < Order.MAX_HOLDS; i++) {
      String name = "hold-" + i;
      order.accepts(o -> o.hold(name));
    }
    order.rejects(o -> o.hold("another"), new TooManyHolds(ID));
  }

  @Test
  void cancelledOrderKeepsItsHolds() {
    placed().accepts(o -> o.hold("review")).cancelled().ignores(o -> o.releaseHold("review"));
  }

  @Test
  void onlyUnitsThatDoNotWaitCanShip() {
    Map<Long, Long> oneWaits = Map.of(MUG.value(), 1L);
    placed()
        .paidByCard()
        .rejects(o -> o.ship(NewShipment.of(MUG, 3), oneWaits), new WaitsForStock(ID, MUG, 3, 2))
        .accepts(o -> o.ship(NewShipment.of(MUG, 2), oneWaits));
  }

  @Test
  void termCanChangeUntilTheOrderIsPaid() {
    TestOrder order = placed().accepts(o -> o.acceptOnTerms(30));
    assertThat(order.change()).isEqualTo(ChangeType.ACCEPTED);

    order.ignores(o -> o.acceptOnTerms(30));
    order.at(NOW.plusSeconds(60)).accepts(o -> o.acceptOnTerms(14));

    assertThat(order.change()).isEqualTo(ChangeType.TERM_CHANGED);
    assertThat(order.facts().lifecycle().termDays()).isEqualTo(14);
    assertThat(order.facts().lifecycle().acceptedAt()).isEqualTo(NOW);
    order.paidByCard().ignores(o -> o.acceptOnTerms(7));
  }

  @Test
  void cancelledOrderGetsNoTerm() {
    TestOrder order = placed().cancelled();
    assertThat(order.attempt(o -> o.acceptOnTerms(30)))
        .isNotNull()
        .isEqualTo(order.attempt(SalesOrder::acceptUnpaid));
  }
}
