package io.orderingengine.contract.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.order.SeveralShipments;
import io.orderingengine.order.UserOrders;
import io.orderingengine.spi.Row;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what an application's own pages can ask about an order. */
abstract class AccountsContract extends AbstractInvoiceContract {
  private OrderAccount account() {
    return engine.orders().account(order).orElseThrow();
  }

  @Test
  void writeOffCoversWhatALaterPaymentLeaves() {
    accept(cart(ada, mug, 2));
    engine.orders().ship(order).orElseThrow();
    assertThat(account().outstanding()).isEqualTo(Money.of(1_000));
    engine.payments().writeOff(order).orElseThrow();
    received("c", 400);
    engine.payments().writeOff(order).orElseThrow();
    assertThat(
            Stream.of(account().revenue(), account().writtenOff(), account().outstanding())
                .map(Money::amount))
        .containsExactly(400L, 600L, 0L);

    reversed("returned debit", 400);
    assertThat(account().writtenOff()).isEqualTo(Money.of(1_000));
    assertThat(invoices()).isEmpty();
  }

  @Test
  void accountsKeepTheSequenceOfTheIdsAndOmitUnknownOrders() {
    engine.orders().waive(order, Money.of(20), "k").orElseThrow();
    received("c", 980);
    refund(100);
    sendRefunds();
    reversed("dp", 300);
    received("d", 50);
    OrderId later = place(0);
    Map<OrderId, OrderAccount> accounts =
        engine.orders().accounts(List.of(later, OrderId.of(Long.MAX_VALUE), order, later));
    assertThat(accounts.keySet()).containsExactly(later, order);
    assertThat(accounts.get(order))
        .isEqualTo(account())
        .extracting(
            OrderAccount::sales,
            OrderAccount::refunds,
            OrderAccount::chargebacks,
            OrderAccount::recovered,
            OrderAccount::revenue,
            OrderAccount::deducted,
            OrderAccount::amountDue)
        .isEqualTo(LongStream.of(980, 100, 300, 50, 630, 20, 250).mapToObj(Money::of).toList());
    assertThat(engine.orders().accounts(List.of())).isEmpty();
  }

  @Test
  void customerSeesOnlyOwnOrdersAndNoReasons() {
    engine.orders().withReason("suspicious").pay(order).orElseThrow();
    engine.orders().ship(order).orElseThrow();
    UserOrders own = engine.orders().forUser(ada);
    assertThat(ids(own.page(OrderQuery.all(), PAGE))).containsExactly(order);
    assertThat(own.details(order).orElseThrow().shipments()).hasSize(1);
    assertThat(own.account(order)).contains(account());
    assertThat(own.history(order)).hasSize(3).allMatch(entry -> entry.reason() == null);

    UserOrders other = engine.orders().forUser(user(0));
    assertThat(other.page(OrderQuery.all(), PAGE).items()).isEmpty();
    assertThat(other.page(OrderQuery.all().ofUser(ada), PAGE).items()).isEmpty();
    assertThat(other.details(order)).isEmpty();
    assertThat(other.account(order)).isEmpty();
    assertThat(other.history(order)).isEmpty();
  }

  @Test
  void otherChangesHaveTypes() {
    Orders orders = engine.orders().withReason("ticket");
    orders.changeDeadline(order, START.plusSeconds(60)).orElseThrow();
    orders.acceptUnpaid(order).orElseThrow();
    orders.acceptOnTerms(order, 30).orElseThrow();
    received("c", 1_000);
    long parcel = orders.ship(order, NewShipment.ofRest(), "k").orElseThrow().id();
    orders.changeShipmentReference(order, parcel, "deadline soon").orElseThrow();
    refund(1);
    sendRefunds(
        request -> {
          throw new IOException("the provider is down");
        });
    engine.payments().withReason("ticket").retryRefund(pending().get(0).id()).orElseThrow();

    assertThat(orders.history(order).stream().flatMap(entry -> entry.otherChange().stream()))
        .containsExactlyInAnyOrder(OrderHistoryEntry.OtherChange.values())
        .startsWith(OrderHistoryEntry.OtherChange.DEADLINE, OrderHistoryEntry.OtherChange.TERM);
    assertThat(orders.history(order).stream().flatMap(entry -> entry.newDeadline().stream()))
        .containsExactly(START.plusSeconds(60));
  }

  @Test
  void dryRunHasTheOutcomeOfTheCommandAndStoresNothing() {
    accept(cart(ada, mug, 2).coupon(issued(ada, 100)).fromBalance(Money.of(50)));
    received("c", 100);
    shipOne("first");
    shipOne("second");
    List<Row> rows = rows();
    Orders dry = engine.orders().dryRun().withReason("preview");

    assertThat(dry.returnUnpaid(order).rejection()).contains(new SeveralShipments(order, 2));
    assertThat(dry.waive(order, "k").orElseThrow().deducted()).isEqualTo(Money.of(750));
    assertThat(dry.forUser(ada).pay(order).isAccepted()).isTrue();
    assertThat(engine.payments().dryRun().writeOff(order).isAccepted()).isTrue();
    assertThatThrownBy(() -> dry.checkout(cart(ada, mug, 1))).hasMessageContaining("quote");
    assertThatThrownBy(() -> dry.checkoutAsync(cart(ada, mug, 1))).hasMessageContaining("quote");
    Order returned = dry.returnAllUnpaid(order).orElseThrow();

    assertThat(rows()).isEqualTo(rows);
    assertThat(engine.orders().returnAllUnpaid(order).orElseThrow()).isEqualTo(returned);
  }
}
