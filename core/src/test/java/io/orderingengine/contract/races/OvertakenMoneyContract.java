package io.orderingengine.contract.races;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests races in which a payment or refund commits after a slower command has started to read the
 * order's payments. The slower command must behave as if it had started second. The order has two
 * units and costs 1,000.
 */
abstract class OvertakenMoneyContract extends StoreContract {
  private final List<EndedCommand> ended = new CopyOnWriteArrayList<>();
  private InterleavingStore interleaving;
  private OrderingEngine fast;
  private OrderingEngine slow;
  private UserId ada;
  private ProductOptionId shoes;
  private OrderId order;

  @BeforeEach
  void placeOrder() {
    EngineListener listener =
        new EngineListener() {
          @Override
          public void commandEnded(EndedCommand command) {
            ended.add(command);
          }
        };
    interleaving = new InterleavingStore(store);
    fast = builder(store).build();
    slow = builder(interleaving).listener(listener).build();
    ada = user(5_000);
    shoes = option(500, 10);
    order = fast.orders().place(cart(ada, shoes, 2)).orElseThrow().id();
  }

  @AfterEach
  void closeEngines() {
    slow.close();
    fast.close();
  }

  private OrderingEngineBuilder builder(OrderingStore rows) {
    return OrderingEngine.builder().manualMaintenance().store(rows).clock(clock).events(true);
  }

  private void pay(String reference, long amount) {
    receive(fast, order, reference, amount);
  }

  private List<String> due() {
    return fast.payments().pendingRefunds(PageRequest.oldestFirst(100)).items().stream()
        .map(due -> due.paymentId() + " " + due.amount())
        .toList();
  }

  @Test
  void partialPaymentCountsWhenRacingWithBalancePayment() {
    interleaving.beforeNextCommit(() -> pay("a", 600));
    Order paid = slow.orders().forUser(ada).pay(order, "k").orElseThrow();
    assertThat(paid.status()).isEqualTo(OrderStatus.PAID);
    assertThat(due()).isEmpty();
    assertThat(slow.orders().forUser(ada).pay(order, "k").orElseThrow()).isEqualTo(paid);
    assertThat(balance(ada)).isEqualTo(4_600);
  }

  @Test
  void listenerIsNotifiedOnceWhenCommandIsRetried() {
    interleaving.beforeNextCommit(() -> pay("a", 600));
    slow.orders().cancel(order).orElseThrow();
    assertThat(ended).extracting(EndedCommand::result).containsExactly("ACCEPTED");
    assertThat(due()).containsExactly("a 600");
  }

  @Test
  void partialPaymentIsRefundedWhenRacingWithExpiry() {
    clock.advance(UNPAID_FOR);
    interleaving.beforeNextCommit(() -> pay("a", 600));
    assertThat(expire(slow)).as("expired orders").isOne();
    assertThat(due()).containsExactly("a 600");
  }

  /**
   * The overpayment commits between two queries of the cancellation: after the query for payments,
   * and before the query for pending refunds.
   */
  @Test
  void overpaymentIsRefundedOnceWhenRacingWithCancellation() {
    pay("a", 600);
    pay("b", 400);
    interleaving.beforeNextQuery(Table.REPAYMENTS, () -> pay("a", 800));
    slow.orders().cancel(order).orElseThrow();
    assertThat(due()).containsExactlyInAnyOrder("a 200", "a 600", "b 400");
  }

  @Test
  void noRefundIsPendingWhenOverpaymentRacesWithItsRefundEvent() {
    pay("c", 1_000);
    interleaving.beforeNextCommit(() -> pay("c", 1_200));
    Order after =
        slow.payments()
            .record(order, PaymentEvent.refunded("c", "r1", Money.of(200)))
            .orElseThrow();
    assertThat(due()).as("due, though it has gone back").isEmpty();
    assertThat(after.toPay()).isEqualTo(Money.ZERO);
  }

  @Test
  void secondPaymentIsRefundedInFullDespiteConcurrentReturn() {
    pay("c", 1_000);
    List<ReturnedItem> one = List.of(ReturnedItem.toStock(shoes, 1));
    interleaving.beforeNextCommit(
        () ->
            fast.orders().grantRefund(order, NewRefund.empty().items(one), newKey()).orElseThrow());
    Order after = receive(slow, order, "d", 1_000);
    assertThat(after.refundedAmount()).isEqualTo(Money.of(500));
    assertThat(due()).containsExactlyInAnyOrder("c 500", "d 1000");
  }
}
