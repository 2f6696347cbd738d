package io.orderingengine.examples.shop.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A browser with a shirt and a code in its cart, and the checkout page in two tabs. It tracks what
 * the customer expects without looking at keys, and checks the stored orders after each step.
 */
final class Shopper implements AutoCloseable {
  enum Step {
    SEND_FIRST_TAB,
    SEND_SECOND_TAB,
    RELOAD_FIRST_TAB,
    RELOAD_SECOND_TAB,
    BACK_EDIT_STREET_AND_SEND,
    CHOOSE_OTHER_SIZE,
    LOG_IN_AS_ADA,
    LOG_IN_AS_GRACE,
    LOG_OUT,
    PAY_BY_CARD,
    START_BANK_DEBIT,
    LET_ORDER_EXPIRE,
    LOSE_LAST_SESSION_WRITE
  }

  private record Tab(OrderForm form, ProductOptionId size) {}

  private final TestShop shop = TestShop.open();
  private final Orders orders = shop.engine().orders();
  private final ProductOptionId medium = shop.product("Shirt M", 20_00, 100).id();
  private final ProductOptionId large = shop.product("Shirt L", 20_00, 100).id();
  private final UserId ada = shop.user("Ada", 0).id();
  private final UserId grace = shop.user("Grace", 0).id();
  private final Set<OrderId> debits = new HashSet<>();
  private final CheckoutFlow flow =
      new CheckoutFlow(
          shop.engine(),
          cart -> cart.addFee(Money.of(4_00)).tax(TaxRates.percentAdded(8)),
          order -> debits.contains(order.id()));

  private @Nullable UserId loggedIn;
  private Cart session = Cart.empty(null);
  private Cart beforeLastWrite;
  private final Tab[] tabs = new Tab[2];
  private @Nullable Tab lastSent;

  /** The orders since the last payment or change of person. At most one may hold stock. */
  private final Set<OrderId> purchase = new HashSet<>();

  /** The street of each order whose payment page the customer has finished. */
  private final Map<OrderId, String> bought = new HashMap<>();

  private final Set<OrderId> seen = new HashSet<>();
  private final Set<OrderId> ofOtherPeople = new HashSet<>();

  Shopper() {
    CouponId code = shop.engine().coupons().create(NewCoupon.percent(10, 100)).orElseThrow().id();
    session = session.with(Checkout.byVisitor().item(medium, 1).claimCoupon(code));
    tabs[0] = open("1 First Street").orElseThrow();
    tabs[1] = open("2 Second Street").orElseThrow();
    beforeLastWrite = session;
  }

  List<Step> possibleSteps() {
    return Stream.of(Step.values()).filter(this::isPossible).toList();
  }

  private boolean isPossible(Step step) {
    return switch (step) {
      case BACK_EDIT_STREET_AND_SEND -> lastSent != null;
      case LOG_IN_AS_ADA -> loggedIn == null;
      case LOG_IN_AS_GRACE -> ada.equals(loggedIn);
      case LOG_OUT -> loggedIn != null;
      case PAY_BY_CARD, START_BANK_DEBIT, LET_ORDER_EXPIRE -> unpaid().isPresent();
      case LOSE_LAST_SESSION_WRITE -> !beforeLastWrite.equals(session);
      default -> true;
    };
  }

  void take(Step step) {
    Cart before = session;
    switch (step) {
      case SEND_FIRST_TAB -> send(tabs[0]);
      case SEND_SECOND_TAB -> send(tabs[1]);
      case RELOAD_FIRST_TAB -> tabs[0] = open("1 First Street").orElse(tabs[0]);
      case RELOAD_SECOND_TAB -> tabs[1] = open("2 Second Street").orElse(tabs[1]);
      case BACK_EDIT_STREET_AND_SEND -> sendWithOtherStreet(lastSent);
      case CHOOSE_OTHER_SIZE -> chooseOtherSize();
      case LOG_IN_AS_ADA -> logIn(ada);
      case LOG_IN_AS_GRACE -> logIn(grace);
      case LOG_OUT -> logIn(null);
      case PAY_BY_CARD, START_BANK_DEBIT -> finishPaymentPage(step == Step.PAY_BY_CARD);
      case LET_ORDER_EXPIRE -> expire();
      case LOSE_LAST_SESSION_WRITE -> session = beforeLastWrite;
    }
    if (!session.equals(before) && !session.equals(beforeLastWrite)) {
      beforeLastWrite = before;
    }
    checkOrders();
  }

  /** A checkout page that was just opened must always give an order. */
  void checkThatSheCanStillBuy() {
    if (request().checkout().items().isEmpty()) {
      chooseOtherSize();
    }
    Optional<Order> order = send(open("3 Third Street").orElseThrow());
    assertThat(order.map(Order::state)).contains(OrderState.AWAITING_PAYMENT);
    assertThat(order.map(Order::id)).isEqualTo(unpaid().map(Order::id));
    checkOrders();
  }

  private Cart request() {
    session = flow.refresh(session, loggedIn);
    return session;
  }

  private Optional<Tab> open(String street) {
    Cart cart = request();
    return flow.priced(cart)
        .map(
            priced -> {
              Money total = orders.quotePlace(priced).paymentAmount();
              String contents = CheckoutFlow.contents(priced);
              var form = new OrderForm(cart.key(), contents, total, contact(street));
              return new Tab(form, priced.items().get(0).optionId());
            });
  }

  private static Map<String, String> contact(String street) {
    return Map.of("name", "Ada", "email", "ada@example.org", "street", street);
  }

  private Optional<Order> send(Tab tab) {
    lastSent = tab;
    Optional<Order> answer = flow.submit(request(), tab.form());
    request(); // the page to which she is redirected
    List<OrderId> placed = all().stream().map(Order::id).filter(seen::add).toList();
    purchase.addAll(placed);
    assertThat(placed).as("new orders").isSubsetOf(answer.map(Order::id).stream().toList());
    answer.ifPresent(order -> checkAnswer(order, tab));
    return answer;
  }

  private void checkAnswer(Order order, Tab tab) {
    assertThat(order.status()).isNotEqualTo(OrderStatus.CANCELLED);
    assertThat(order.items().get(0).optionId()).as("the size").isEqualTo(tab.size());
    assertThat(order.paymentAmount()).as("the total").isEqualTo(tab.form().total());
    assertThat(orders.metadata(order.id())).as("the address").isEqualTo(tab.form().contact());
    if (!order.userId().equals(loggedIn)) {
      assertThat(ofOtherPeople).as("another person's orders").doesNotContain(order.id());
    }
  }

  private void sendWithOtherStreet(Tab tab) {
    OrderForm old = tab.form();
    var contact = contact(old.contact().get("street") + ", Flat 2");
    send(new Tab(new OrderForm(old.key(), old.contents(), old.total(), contact), tab.size()));
  }

  private void chooseOtherSize() {
    Checkout items = request().checkout();
    boolean isLarge = items.quantity(large) > 0;
    session =
        session.with(
            items.changeQuantity(medium, isLarge ? 1 : 0).changeQuantity(large, isLarge ? 0 : 1));
  }

  /** If the write of the login itself is lost, the login has not happened, so it is final. */
  private void logIn(@Nullable UserId user) {
    boolean isOtherPerson = loggedIn != null;
    loggedIn = user;
    session = user == null ? Cart.empty(null) : session.usedBy(user);
    beforeLastWrite = session;
    if (isOtherPerson) {
      assertThat(request().checkout().items()).as("the next person's cart").isEmpty();
      ofOtherPeople.addAll(seen);
      purchase.clear();
    }
  }

  /** The customer does not return from the payment page, so no request follows. */
  private void finishPaymentPage(boolean isCard) {
    Order order = unpaid().orElseThrow();
    if (isCard) {
      PaymentEvent paid = PaymentEvent.received("card-" + order.id(), order.toPay());
      shop.engine().payments().record(order.id(), paid).orElseThrow();
    } else {
      debits.add(order.id());
      orders
          .changeDeadline(order.id(), shop.clock().instant().plus(Duration.ofDays(7)))
          .orElseThrow();
    }
    bought.put(order.id(), orders.metadata(order.id()).get("street"));
    purchase.clear();
    Checkout rest = flow.refresh(session, loggedIn).checkout();
    assertThat(rest.quantity(order.items().get(0).optionId())).as("units to buy again").isZero();
  }

  private void expire() {
    shop.clock().advance(Duration.ofHours(1));
    shop.runMaintenance();
    assertThat(unpaid()).isEmpty();
  }

  private void checkOrders() {
    assertThat(holdingStock()).as("orders of one purchase").hasSizeLessThanOrEqualTo(1);
    bought.forEach(
        (id, street) -> {
          assertThat(orders.find(id).orElseThrow().status()).isNotEqualTo(OrderStatus.CANCELLED);
          assertThat(orders.metadata(id)).containsEntry("street", street);
        });
  }

  private List<Order> holdingStock() {
    List<Order> holding = new ArrayList<>(all());
    holding.removeIf(
        order -> !purchase.contains(order.id()) || order.status() == OrderStatus.CANCELLED);
    return holding;
  }

  private Optional<Order> unpaid() {
    return holdingStock().stream().findAny();
  }

  private List<Order> all() {
    return orders.page(OrderQuery.all(), PageRequest.oldestFirst(20)).items();
  }

  @Override
  public void close() {
    shop.close();
  }
}
