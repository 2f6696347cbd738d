package io.orderingengine.manual.recipes;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.CANCELLED;
import static io.orderingengine.order.OrderState.EXPIRED;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the subscription for cards and transfers of docs/integrations/recipes.md. */
@ExtendWith(OrderingEngineExtension.class)
final class SubscriptionRecipeTest {
  private static final YearMonth JANUARY = YearMonth.of(2025, 1);

  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final ProductOption mug;
  private final Checkout box;
  private final List<OrderId> requests = new CopyOnWriteArrayList<>();
  private final List<String> mails = new CopyOnWriteArrayList<>();
  private boolean isPaused;

  SubscriptionRecipeTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    mug = shop.product("Mug", 4_000, 5);
    box = Checkout.by(shop.user("Ada", 0).id()).item(mug.id(), 1);
  }

  // tag::bill[]
  /** Runs every day with the subscription's next month, and returns true once that is paid. */
  boolean bill(long subscription, Checkout box, YearMonth month) {
    for (String attempt : List.of("", "-2", "-3")) {
      String id = "subscription-" + subscription + "-" + month + attempt;
      Order order = orders.findByExternalId(id).orElse(null);
      if (order == null) {
        place(box.externalId(id).payWithin(Duration.ofDays(7)));
        return false;
      }
      boolean isPaid = order.payment().paidAt() != null;
      if (isPaid || order.status() != OrderStatus.CANCELLED) { // expired orders are cancelled
        return isPaid;
      }
    }
    pause(subscription); // and tell the customer
    return false;
  }

  void place(Checkout box) {
    Outcome<Order> outcome = orders.place(box);
    if (outcome.isAccepted()) {
      requestPayment(outcome.orElseThrow()); // charge toPay(), or mail the transfer's reference
    } else if (!(outcome.rejection().orElseThrow() instanceof ExternalIdTaken)) {
      mail(box.userId(), "We could not renew your subscription yet.");
    }
  }

  // end::bill[]

  private void requestPayment(Order order) {
    requests.add(order.id());
  }

  private void mail(UserId user, String text) {
    mails.add(user + ": " + text);
  }

  private void pause(long subscription) {
    assertThat(subscription).isEqualTo(7);
    isPaused = true;
  }

  @Test
  void declinedCardGetsAnotherOrderForTheSameMonth() {
    assertThat(runFor(8)).isFalse();
    assertThat(states()).containsExactly(EXPIRED, AWAITING_PAYMENT);

    shop.payByCard(requests.get(1));

    assertThat(runFor(20)).isTrue();
    assertThat(states()).containsExactly(EXPIRED, AWAITING_SHIPMENT);
    assertThat(shop.stock(mug)).isEqualTo(4);
    assertThat(mails).isEmpty();
  }

  @Test
  void threeUnpaidOrdersPauseTheSubscription() {
    assertThat(runFor(20)).isFalse();
    assertThat(isPaused).isFalse();

    assertThat(runFor(20)).isFalse();

    assertThat(isPaused).isTrue();
    assertThat(states()).containsExactly(EXPIRED, EXPIRED, EXPIRED);
    assertThat(shop.stock(mug)).isEqualTo(5);
  }

  @Test
  void transferPaysTheMonthAndNextMonthGetsItsOwnOrder() {
    assertThat(runFor(5)).isFalse();
    engine.payments().recordTransfer(requests.get(0), "bank-1", Money.of(4_000)).orElseThrow();

    assertThat(runFor(1)).isTrue();
    assertThat(bill(7, box, JANUARY.plusMonths(1))).isFalse();
    assertThat(states()).containsExactly(AWAITING_SHIPMENT, AWAITING_PAYMENT);
  }

  @Test
  void cancellationIsRetriedOnlyIfTheOrderWasUnpaid() {
    assertThat(runFor(1)).isFalse();
    orders.cancel(requests.get(0)).orElseThrow(); // as after a payment that has failed for good
    assertThat(runFor(1)).isFalse();
    shop.payByCard(requests.get(1));
    orders.cancel(requests.get(1)).orElseThrow();

    assertThat(runFor(1)).isTrue();
    assertThat(states()).containsExactly(CANCELLED, CANCELLED);
  }

  @Test
  void reopenedOrderIsUnpaid() {
    assertThat(runFor(1)).isFalse();
    OrderId order = requests.get(0);
    engine.payments().recordTransfer(order, "bank-1", Money.of(4_000)).orElseThrow();
    String paymentId = engine.payments().transfers(order).get(0).paymentId();
    engine.payments().correctPayment(order, paymentId, Money.ZERO).orElseThrow();

    assertThat(runFor(9)).isFalse();
    assertThat(states()).containsExactly(EXPIRED, AWAITING_PAYMENT);
  }

  @Test
  void concurrentJobsRequestOnePayment() {
    Checkout same = box.externalId("subscription-7-" + JANUARY);
    JdbiShop.runConcurrently(() -> bill(7, box, JANUARY), () -> bill(7, box, JANUARY));
    place(same); // a job that has looked before the others placed the order

    assertThat(requests).hasSize(1);
    assertThat(mails).isEmpty();
  }

  @Test
  void soldOutBoxIsReportedAndOrderedLater() {
    engine.catalog().adjustStock(mug.id(), -5).orElseThrow();
    assertThat(runFor(1)).isFalse();
    assertThat(mails).containsExactly(box.userId() + ": We could not renew your subscription yet.");

    engine.catalog().adjustStock(mug.id(), 1).orElseThrow();

    assertThat(runFor(1)).isFalse();
    assertThat(states()).containsExactly(AWAITING_PAYMENT);
  }

  /** Runs the job for January on each of these days, and returns its last result. */
  private boolean runFor(int days) {
    boolean isPaid = false;
    for (int day = 0; day < days; day++) {
      isPaid = bill(7, box, JANUARY);
      shop.clock().advance(Duration.ofDays(1).plusSeconds(1));
      shop.runMaintenance();
    }
    return isPaid;
  }

  private List<OrderState> states() {
    return orders.page(OrderQuery.all(), PageRequest.oldestFirst(10)).map(Order::state).items();
  }
}
