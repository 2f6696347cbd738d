package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Table;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A console with a sample input for each form that moves money. Its engine's calls can be made to
 * fail.
 */
abstract class MoneyFormFixture {
  final InMemoryStore store = InMemoryStore.create();
  volatile Predicate<Method> fails = method -> false;

  final ConsoleFixture shop =
      new ConsoleFixture(
          store,
          new MoneyFormat(null),
          engine -> failing(OrderingEngine.class, engine),
          new ActionRules(Money.of(100), null, Set.of(), List.of()));
  final UserId ada = shop.customer("Ada", 0);
  private final List<ProductOptionId> shirts = shop.shirt(1_000);
  final ProductOptionId mug = shop.mug(1_000);
  private final Checkout cart = Checkout.by(ada).item(mug, 2).tax(TaxRates.percentIncluded(19));
  private int payments;

  /** Injects the failures, also into the views that the methods return. */
  private <T> T failing(Class<T> type, Object target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (fails.test(method)) {
            throw new IllegalStateException("injected failure of " + method.getName());
          }
          try {
            Object result = method.invoke(target, arguments);
            Class<?> view = method.getReturnType();
            return view.isInterface()
                    && !view.isSealed()
                    && view.getName().startsWith("io.orderingengine.")
                ? failing(view, result)
                : result;
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  Order paid() {
    return shop.payByCard(cart, "pi_" + ++payments);
  }

  Order placed() {
    return shop.engine.orders().place(cart).orElseThrow();
  }

  Order chargedBack() {
    OrderId id = shop.engine.orders().ship(paid().id()).orElseThrow().id();
    shop.engine.balances().topUp(ada, Money.of(50)).orElseThrow();
    return shop.engine
        .payments()
        .record(id, PaymentEvent.reversed("pi_" + payments, "dp", Money.of(2_000)))
        .orElseThrow();
  }

  Order invoice(int parcels) {
    OrderId id = shop.engine.orders().acceptUnpaid(placed().id()).orElseThrow().id();
    for (int i = 0; i < parcels; i++) {
      shop.engine.orders().ship(id, NewShipment.of(mug, 2 / parcels), id + "/" + i).orElseThrow();
    }
    return shop.engine.orders().find(id).orElseThrow();
  }

  Order withCredit(long spent) {
    Order order = paid();
    shop.engine.orders().asStoreCredit().refundGoodwill(order.id(), Money.of(2_000)).orElseThrow();
    if (spent > 0) {
      shop.engine.balances().withdraw(ada, Money.of(spent)).orElseThrow();
    }
    return order;
  }

  Order withPendingEdit() {
    Order order = shop.payByCard(Checkout.by(ada).item(mug, 1), "pi_" + ++payments);
    shop.engine.orders().edit(order.id(), NewEdit.empty().add(mug, 1), "more").orElseThrow();
    return order;
  }

  List<String> pendingRefund() {
    OrderId id = shop.engine.orders().cancel(paid().id()).orElseThrow().id();
    return List.of(
        "id=" + id + "&repayment=" + shop.engine.payments().pendingRefunds(id).get(0).id());
  }

  private List<String> failedRefund() {
    List<String> refund = pendingRefund();
    var unused =
        shop.sendRefunds(
            request -> {
              throw new IOException("timeout");
            });
    return refund;
  }

  private List<String> pendingPayout() {
    Money amount = Money.of(500);
    String key = "pi_" + ++payments;
    OrderingEngine engine = shop.engine;
    UserId bob = shop.customer("Bob", 0);
    OrderId id = engine.balances().placeTopUp(bob, amount, key).orElseThrow().id();
    engine.payments().record(id, PaymentEvent.received(key, amount)).orElseThrow();
    engine.balances().payOut(bob, amount, key + "/out").orElseThrow();
    return List.of("id=" + id + "&repayment=" + engine.payments().pendingRefunds(id).get(0).id());
  }

  /**
   * A form that moves money.
   *
   * @param input prepares the shop, and returns the form's parameters and the typed fields
   */
  record MoneyForm(String action, Function<MoneyFormFixture, List<String>> input) {
    @Override
    public String toString() {
      return action;
    }
  }

  static List<String> on(Order order, String... typed) {
    return Stream.concat(Stream.of("id=" + order.id()), Stream.of(typed)).toList();
  }

  private static List<String> onItem(Order order, String field, String value, String... more) {
    String[] typed =
        Stream.concat(Stream.of(field + order.items().get(0).id(), value), Stream.of(more))
            .toArray(String[]::new);
    return on(order, typed);
  }

  private List<String> exchange() {
    Order order = shop.payByCard(Checkout.by(ada).item(shirts.get(0), 1), "shirt");
    return onItem(
        order,
        "unshipped-",
        "1",
        "replacement-unshipped-" + order.items().get(0).id(),
        "" + shirts.get(1));
  }

  private List<String> transfer() {
    return on(shop.payByCard(cart, "manual-" + ++payments), "total", "0");
  }

  private List<String> bulk() {
    paid();
    return List.of("option=" + mug);
  }

  private List<String> bulkWithDelivery() {
    shop.payByCard(cart.addFee(Money.of(490)), "pi_" + ++payments);
    return List.of("option=" + mug);
  }

  private List<String> strandedTopUp() {
    Money amount = Money.of(500);
    String key = "pi_" + ++payments;
    UserId bob = shop.customer("Bob", 0);
    OrderId id = shop.engine.balances().placeTopUp(bob, amount, key).orElseThrow().id();
    shop.engine.users().erase(bob).orElseThrow();
    shop.engine.payments().record(id, PaymentEvent.received(key, amount)).orElseThrow();
    return List.of("id=" + bob, "amount", "5");
  }

  private List<String> credit() {
    shop.engine.balances().topUp(ada, Money.of(50)).orElseThrow();
    return List.of("id=" + ada, "amount", "5");
  }

  static Stream<MoneyForm> moneyForms() {

    return Stream.of(
        new MoneyForm("cancel", it -> on(it.paid())),
        new MoneyForm("cancel-orders", MoneyFormFixture::bulk),
        new MoneyForm("take-back", it -> on(it.invoice(1))),
        new MoneyForm("take-back-all", it -> on(it.invoice(2))),
        new MoneyForm("refund", it -> on(it.paid(), "amount", "5")),
        new MoneyForm("refund-orders", MoneyFormFixture::bulk),
        new MoneyForm("refund-units", MoneyFormFixture::bulk),
        new MoneyForm("refund-units", MoneyFormFixture::bulkWithDelivery),
        new MoneyForm("correct-payment", MoneyFormFixture::transfer),
        new MoneyForm("refund-items", it -> onItem(it.paid(), "unshipped-", "1")),
        new MoneyForm("refund-items", it -> onItem(it.paid(), "reduction-", "1")),
        new MoneyForm("refund-store-credit", it -> on(it.withCredit(0))),
        new MoneyForm("refund-store-credit", it -> on(it.withCredit(500))),
        new MoneyForm("exchange", MoneyFormFixture::exchange),
        new MoneyForm("edit", it -> onItem(it.paid(), "unshipped-", "1")),
        new MoneyForm("drop-edit", it -> on(it.withPendingEdit())),
        new MoneyForm("waive", it -> on(it.placed())),
        new MoneyForm("collect", it -> on(it.chargedBack())),
        new MoneyForm("write-off", it -> on(it.chargedBack())),
        new MoneyForm("confirm", it -> on(it.placed(), "bankReference", "bank")),
        new MoneyForm("returned", it -> it.pendingRefund()),
        new MoneyForm("try-again", MoneyFormFixture::failedRefund),
        new MoneyForm("credit-refund", it -> it.pendingRefund()),
        new MoneyForm("return-payout", MoneyFormFixture::pendingPayout),
        new MoneyForm("pay-out", MoneyFormFixture::strandedTopUp),
        new MoneyForm("add-credit", MoneyFormFixture::credit),
        new MoneyForm("take-credit", MoneyFormFixture::credit));
  }

  List<Object> rows() {
    return Table.WITH_ID.stream()
        .<Object>map(table -> store.queries().chunk(table, 0, 9_999))
        .toList();
  }

  /** Returns the codes of all actions, which the error for an unknown code lists. */
  List<String> actionCodes() {
    var hidingNothingKnown = new ActionRules(Money.ZERO, null, Set.of("?"), List.of());
    String message =
        catchThrowable(() -> ConsoleFixture.withRules(store, hidingNothingKnown)).getMessage();
    return Stream.of(message.replaceAll(".*\\[|]", "").split(", "))
        .filter(code -> !code.equals(ActionRules.STORE_CREDIT))
        .toList();
  }
}
