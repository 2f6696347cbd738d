package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Table;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A console behind an application's dynamic proxies, which throw for the methods that they refuse,
 * and forward all others.
 */
abstract class ProxiedConsole {
  final InMemoryStore store = InMemoryStore.create();
  volatile Predicate<Method> isRefused = method -> false;

  /** The commands that the proxy rejects without an exception. */
  volatile Predicate<Method> isRejected = method -> false;

  /** The orders that the proxy removes from the result of {@code Orders.page}. */
  volatile Predicate<Order> isHidden = order -> false;

  /** Whether the proxy finds no user. */
  volatile boolean hidesUsers;

  final ConsoleFixture shop =
      new ConsoleFixture(
          store,
          builder -> builder.repayments(true),
          new MoneyFormat(null),
          engine -> guarded(OrderingEngine.class, engine),
          new ActionRules(Money.of(100), null, Set.of(), List.of()));
  final UserId ada = shop.customer("Ada", 0);
  private final List<ProductOptionId> shirts = shop.shirt(1_000);
  final ProductOptionId mug = shop.mug(1_000);
  private final Checkout cart = Checkout.by(ada).item(mug, 2).tax(TaxRates.percentIncluded(19));
  private int payments;

  /** Also guards the views that the methods return. */
  private <T> T guarded(Class<T> type, Object target) {
    InvocationHandler guard =
        (proxy, method, arguments) -> {
          if (isRefused.test(method)) {
            throw new SecurityException("refused: " + method.getName());
          }
          if (isRejected.test(method)) {
            return Outcome.rejected(new ProductOptionNotFound(this.mug));
          }
          try {
            Object result = method.invoke(target, arguments);
            Class<?> view = method.getReturnType();
            if (result instanceof Page<?> page && signature(method).startsWith("page(OrderQuery")) {
              return new Page<>(
                  page.items().stream().filter(order -> !isHidden.test((Order) order)).toList(),
                  page.next());
            }
            if (hidesUsers
                && result instanceof Optional<?> found
                && found.orElse(null) instanceof User) {
              return Optional.empty();
            }
            return view.isInterface()
                    && !view.isSealed()
                    && view.getName().startsWith("io.orderingengine.")
                ? guarded(view, result)
                : result;
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, guard));
  }

  static String signature(Method method) {
    return method.getName()
        + Stream.of(method.getParameterTypes())
            .map(Class::getSimpleName)
            .collect(Collectors.joining(", ", "(", ")"));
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
    shop.engine.orders().asStoreCredit().refund(order.id(), Money.of(2_000)).orElseThrow();
    if (spent > 0) {
      shop.engine.balances().withdraw(ada, Money.of(spent)).orElseThrow();
    }
    return order;
  }

  List<String> pendingRefund() {
    OrderId id = shop.engine.orders().cancel(paid().id()).orElseThrow().id();
    return List.of(
        "id=" + id + "&repayment=" + shop.engine.payments().pendingRefunds(id).get(0).id());
  }

  private List<String> failedRefund() {
    List<String> refund = pendingRefund();
    shop.engine
        .payments()
        .sendRefunds(
            request -> {
              throw new IOException("timeout");
            },
            99);
    return refund;
  }

  private List<String> pendingPayout() {
    Money amount = Money.of(500);
    String key = "pi_" + ++payments;
    OrderingEngine engine = shop.engine;
    OrderId id = engine.balances().placeTopUp(ada, amount, key).orElseThrow().id();
    engine.payments().record(id, PaymentEvent.received(key, amount)).orElseThrow();
    engine.balances().payOut(ada, amount, key + "/out").orElseThrow();
    return List.of("id=" + id + "&repayment=" + engine.payments().pendingRefunds(id).get(0).id());
  }

  /**
   * A form that moves money.
   *
   * @param guard the oldest call with that effect, which an application's proxy may refuse
   * @param input prepares the shop, and returns the form's parameters and the typed fields
   */
  record MoneyForm(String action, String guard, Function<ProxiedConsole, List<String>> input) {
    @Override
    public String toString() {
      return action + " behind " + guard;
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

  private List<String> credit() {
    shop.engine.balances().topUp(ada, Money.of(50)).orElseThrow();
    return List.of("id=" + ada, "amount", "5");
  }

  static Stream<MoneyForm> moneyForms() {
    String wholeCredit = "refundStoreCredit(OrderId, String)";
    return Stream.of(
        new MoneyForm("cancel", "cancel(", it -> on(it.paid())),
        new MoneyForm("cancel-orders", "cancel(", ProxiedConsole::bulk),
        new MoneyForm("take-back", "returnUnpaid(", it -> on(it.invoice(1))),
        new MoneyForm("take-back-all", "returnAllUnpaid(", it -> on(it.invoice(2))),
        new MoneyForm("refund", "refund(", it -> on(it.paid(), "amount", "5")),
        new MoneyForm("refund-orders", "refund(", ProxiedConsole::bulk),
        new MoneyForm("refund-units", "refundItems(", ProxiedConsole::bulk),
        new MoneyForm("refund-units", "refundItems(", ProxiedConsole::bulkWithDelivery),
        new MoneyForm("refund-units", "refund(", ProxiedConsole::bulkWithDelivery),
        new MoneyForm(
            "take-back-payment",
            "record(",
            it ->
                on(
                    it.shop.payByCard(
                        it.cart.user(it.shop.customer("Bob", 0)), "manual-" + ++it.payments))),
        new MoneyForm("correct-payment", "record(", ProxiedConsole::transfer),
        new MoneyForm("correct-payment", "correctPayment(", ProxiedConsole::transfer),
        new MoneyForm("refund-items", "refundItems(", it -> onItem(it.paid(), "unshipped-", "1")),
        new MoneyForm("refund-items", "refund(", it -> onItem(it.paid(), "reduction-", "1")),
        new MoneyForm("refund-store-credit", wholeCredit, it -> on(it.withCredit(0))),
        new MoneyForm("refund-store-credit", wholeCredit, it -> on(it.withCredit(500))),
        new MoneyForm("exchange", "exchange(", ProxiedConsole::exchange),
        new MoneyForm("waive", "waive(", it -> on(it.placed())),
        new MoneyForm("collect", "collect(", it -> on(it.chargedBack())),
        new MoneyForm("write-off", "writeOff(", it -> on(it.chargedBack())),
        new MoneyForm("confirm", "record(", it -> on(it.placed(), "reference", "bank")),
        new MoneyForm("returned", "recordManualRefund(", it -> it.pendingRefund()),
        new MoneyForm("try-again", "retryRefund(", ProxiedConsole::failedRefund),
        new MoneyForm("credit-refund", "settleAsStoreCredit(", it -> it.pendingRefund()),
        new MoneyForm("return-payout", "settleAsStoreCredit(", ProxiedConsole::pendingPayout),
        new MoneyForm("add-credit", "topUp(", ProxiedConsole::credit),
        new MoneyForm("take-credit", "withdraw(", ProxiedConsole::credit));
  }

  List<Object> rows() {
    return Table.WITH_ID.stream()
        .<Object>map(table -> store.queries().chunk(table, 0, 9_999))
        .toList();
  }

  /** Submits a form and its reviews, and returns whether any row has changed. */
  boolean changesRows(MoneyForm form, List<String> input) throws Exception {
    List<Object> before = rows();
    String[] typed =
        Stream.concat(input.stream().skip(1), Stream.of("note", "asked by phone"))
            .toArray(String[]::new);
    String page = shop.loadedPage("act?do=" + form.action + "&" + input.get(0));
    for (int step = 0;
        step < 3 && rows().equals(before) && page.indexOf("<form", page.indexOf("<main")) > 0;
        step++) {
      page = shop.submitForm(page, typed);
    }
    return !rows().equals(before);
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
