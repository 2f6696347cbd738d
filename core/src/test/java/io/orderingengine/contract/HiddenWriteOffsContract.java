package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.UserOrders;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a debtor's view does not show that the shop has written her debt off. */
public abstract class HiddenWriteOffsContract extends AbstractInvoiceContract {
  /** Returns what Ada sees of the order, apart from its version and the time of that version. */
  private List<Object> adasView() {
    UserOrders own = engine.orders().forUser(ada);
    List<List<OrderId>> lists =
        Stream.of(OrderState.values())
            .map(state -> ids(own.page(OrderQuery.all().inState(state), PAGE)))
            .toList();
    return List.of(
        own.history(order),
        own.account(order).orElseThrow(),
        own.details(order).toString().replaceAll("(version|modifiedAt)=[^,]*", ""),
        lists);
  }

  private void assertWriteOffIsHidden(long due) {
    List<Object> before = adasView();
    clock.advance(Duration.ofDays(1));
    engine.payments().withReason("hopeless").writeOff(order).orElseThrow();

    assertThat(adasView()).isEqualTo(before);
    assertThat(history()).contains(OrderHistoryType.WRITTEN_OFF);
    assertThat(engine.orders().account(order).orElseThrow().writtenOff()).isEqualTo(Money.of(due));
  }

  @Test
  void writtenOffChargebackIsHidden() {
    received("c", 1_000);
    engine.orders().ship(order).orElseThrow();
    reversed("d", 1_000);
    assertWriteOffIsHidden(1_000);
  }

  @Test
  void instalmentsOfAWrittenOffInvoiceDoNotAppearAsASale() {
    accept(cart(ada, mug, 2));
    engine.orders().ship(order).orElseThrow();
    received("c", 300);
    assertWriteOffIsHidden(700);

    received("c", 400);
    assertThat(engine.orders().forUser(ada).account(order).orElseThrow().sales())
        .isEqualTo(Money.ZERO);
    received("c", 1_000);
    assertThat(engine.orders().forUser(ada).account(order))
        .isEqualTo(engine.orders().account(order));
  }

  @Test
  void endedWriteOffIsHidden() {
    accept(cart(ada, mug, 1));
    shipOne("parcel");
    assertWriteOffIsHidden(500);
    engine
        .orders()
        .voidShipment(order, engine.orders().details(order).orElseThrow().shipments().get(0).id())
        .orElseThrow();

    assertThat(engine.orders().forUser(ada).history(order))
        .noneMatch(entry -> entry.type() == OrderHistoryType.WRITTEN_OFF);
  }
}
