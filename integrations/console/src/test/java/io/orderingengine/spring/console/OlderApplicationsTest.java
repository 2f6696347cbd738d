package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.ConsoleFixture.linkOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.report.Reports;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the console with decorators and stores that were written for schema version 8. */
final class OlderApplicationsTest {
  private static final Set<String> NEWER_METHODS =
      Set.of(
          "account",
          "accounts",
          "journal",
          "exchange",
          "exchanges",
          "dryRun",
          "preview",
          "waive",
          "asStoreCredit",
          "returnAllUnpaid",
          "metadata",
          "changeMetadata",
          "collect",
          "settleAsStoreCredit",
          "refundStoreCredit",
          "confirmRefundNotMade",
          "waived",
          "stopIssuing",
          "products",
          "findOptions",
          "search",
          "charges",
          "taxes",
          "hasTaxRates",
          "balances",
          "netTax",
          "paymentEvents",
          "successors",
          "details",
          "grantRefund",
          "quoteRefund",
          "refunds");

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** Forwards only the older methods, and also decorates the views that they return. */
  private static <T> T decorated(Class<T> type, Object target) {
    return proxy(
        type,
        (proxy, method, arguments) -> {
          if (method.isDefault() && NEWER_METHODS.contains(method.getName())) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
          }
          try {
            Object result = method.invoke(target, arguments);
            return result instanceof Orders
                    || result instanceof UserOrders
                    || result instanceof Payments
                    || result instanceof Reports
                    || result instanceof Coupons
                    || result instanceof Catalog
                ? decorated(method.getReturnType(), result)
                : result;
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        });
  }

  private static ConsoleFixture withDecorators() {
    return new ConsoleFixture(
        InMemoryStore.create(),
        builder -> builder.repayments(true),
        new MoneyFormat(null),
        engine -> decorated(OrderingEngine.class, engine));
  }

  private static final class OlderStore extends ForwardingStore {
    OlderStore() {
      super(InMemoryStore.create());
    }

    private static void requireKnown(Object argument) {
      if (argument instanceof Table<?> table
          && table != Table.COMMAND_KEYS
          && table.ordinal() >= Table.WRITE_OFF_ENDS.ordinal()) {
        throw new IllegalArgumentException("unknown table " + table);
      }
    }

    @Override
    public void commit(Changes changes) {
      Table.ALL.stream()
          .filter(table -> !changes.inserts(table).isEmpty())
          .forEach(OlderStore::requireKnown);
      super.commit(changes);
    }

    @Override
    public StoreQueries queries() {
      return proxy(
          StoreQueries.class,
          (proxy, method, arguments) -> {
            Stream.ofNullable(arguments).flatMap(Arrays::stream).forEach(OlderStore::requireKnown);
            return method.invoke(super.queries(), arguments);
          });
    }

    @Override
    public <R> R atOneMoment(Function<StoreQueries, R> reads) {
      return reads.apply(queries());
    }
  }

  @Test
  void releasedActionsWorkThroughOlderDecorators() throws Exception {
    runReleasedActions(withDecorators());
  }

  @Test
  void releasedActionsWorkOnAnOlderStore() throws Exception {
    runReleasedActions(new ConsoleFixture(new OlderStore()));
  }

  @Test
  void missingGrantLeavesTaxOutOfPages() throws Exception {
    var isDenied = new AtomicBoolean();
    var shop =
        new ConsoleFixture(
            new ForwardingStore(InMemoryStore.create()) {
              @Override
              public StoreQueries queries() {
                return proxy(
                    StoreQueries.class,
                    (proxy, method, arguments) -> {
                      if (isDenied.get()
                          && Arrays.equals(arguments, new Object[] {Table.ORDER_TAXES})) {
                        return method.getName().equals("isDenied") ? true : TablePresence.ABSENT;
                      }
                      return method.invoke(super.queries(), arguments);
                    });
              }
            });
    Checkout cart = Checkout.by(shop.customer("Ada", 2_000)).item(shop.mug(1_000), 1);
    Order order = shop.engine.orders().checkout(cart.tax(TaxRates.percentAdded(19))).orElseThrow();
    isDenied.set(true);

    assertThatThrownBy(() -> shop.engine.orders().taxes(List.of(order.id())))
        .hasMessageContaining("GRANT");
    for (String page : List.of("reports", "find?of=order&q=" + order.id())) {
      assertThat(shop.text(page)).contains("1,190").doesNotContain("|Tax");
    }
    assertThat(shop.exported("Tax")).isEmpty();
  }

  @Test
  void olderDecoratorCanStopACouponButNotOnlyItsIssuing() throws Exception {
    ConsoleFixture shop = withDecorators();
    CouponId coupon = shop.engine.coupons().create(NewCoupon.percent(10, 9)).orElseThrow().id();
    String page = shop.page("find?of=coupon&q=" + coupon);

    assertThat(page).doesNotContain("do=stop-issuing", "Applies to");
    assertThat(shop.submitForm(shop.page("act?do=stop-issuing&id=" + coupon)))
        .contains("Nothing was changed", "does not support");
    assertThat(shop.performAction(linkOf(page, "Stop coupon"))).contains("The coupon is stopped.");
  }

  @Test
  void slipsLowStockAndProductSearchWorkThroughOlderDecorators() throws Exception {
    ConsoleFixture shop = withDecorators();
    ProductOptionId small = shop.shirt(50).get(0);
    shop.engine.catalog().changeOptionExternalId(small, "SH-S").orElseThrow();
    shop.payByCard(Checkout.by(shop.customer("Ada", 0)).item(small, 10), "card");

    assertThat(shop.text("packing-slips")).contains("|SH-S|Shirt, S|10|", "No address");
    assertThat(shop.text("")).contains("|Shirt, S|0|");
    assertThat(shop.text("products?name=sh-s")).contains("|Shirt|");
    assertThat(shop.text("products?stock=low")).contains("|S: 0|").doesNotContain("M: 10");
    assertThat(shop.performAction("packing-slips")).contains("|Shipped|1|");
  }

  @Test
  void replacedOrderIsListedAsCancelledThroughOlderDecorators() throws Exception {
    ConsoleFixture shop = withDecorators();
    Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(50), 1);
    Order old = shop.engine.orders().place(cart).orElseThrow();
    shop.engine.orders().place(cart.replacing(old.id())).orElseThrow();

    assertThat(shop.loadedPage("orders")).contains(">Cancelled</span>");
    assertThat(shop.orderPage(old.id())).contains(">Replaced</span>");
  }

  private static void runReleasedActions(ConsoleFixture shop) throws Exception {
    Checkout cart =
        Checkout.by(shop.customer("Ada", 0)).item(shop.shirt(50).get(0), 2).item(shop.mug(0), 1);
    Order order = shop.engine.orders().place(cart).orElseThrow();
    String review = act(shop, order, "Record payment", "reference", "bank", "amount", "98");
    assertThat(shop.submitForm(review)).contains("Recorded a payment of 98");
    assertThat(act(shop, order, "Waive", "note", "bank fee"))
        .contains("Waived 2.", "<dt>Waived</dt><dd>-2</dd>")
        .doesNotContain("do=exchange", "do=metadata");
    assertThat(shop.page("act?do=refund&id=" + order.id())).doesNotContain("Store credit");
    assertThat(act(shop, order, "Cancel order", "refundTo", "credit"))
        .contains("Nothing was changed", "does not support");
    assertThat(refundAmount(shop, order, "5")).contains("Granted a refund of 5.");
    assertThat(
            shop.submitForm(
                act(shop, order, "Refund", "reduction-" + order.items().get(0).id(), "1"),
                "reduction-" + order.items().get(0).id(),
                "1"))
        .contains("Nothing was changed", "does not support")
        .doesNotContain("name=\"reduction-");
    assertThat(refund(shop, order, "unshipped-" + order.items().get(0).id(), "1"))
        .contains("Granted a refund of 50.");
    assertThat(act(shop, order, "Cancel order")).contains("The order was cancelled.");

    Order invoice = shop.engine.orders().place(cart).orElseThrow();
    for (String action :
        List.of(
            "Allow shipping", "Ship", "Void shipment", "Ship", "Write off", "Cancel returned")) {
      assertThat(act(shop, invoice, action)).as(action).contains("banner good");
    }
    for (String page :
        List.of(
            "orders", "orders.csv", "repayments", EntityType.CUSTOMER.url(cart.userId().value()))) {
      assertThat(shop.page(page)).contains("" + order.id()).doesNotContain("Error");
    }
    assertThat(shop.text("reports"))
        .contains("|Net sales incl. tax|")
        .doesNotContain("Tax", "could not be loaded");
  }

  private static String act(ConsoleFixture shop, Order order, String link, String... typed)
      throws Exception {
    return shop.submitForm(shop.page(linkOf(shop.orderPage(order.id()), link)), typed);
  }

  private static String refundAmount(ConsoleFixture shop, Order order, String amount)
      throws Exception {
    return shop.reviewAndSubmit(shop.page("act?do=refund&id=" + order.id()), "amount", amount);
  }

  private static String refund(ConsoleFixture shop, Order order, String... typed) throws Exception {
    return shop.reviewAndSubmit(shop.page(linkOf(shop.orderPage(order.id()), "Refund")), typed);
  }

  @Test
  void amountsAreShownThroughOlderDecorators() throws Exception {
    ConsoleFixture shop = withDecorators();
    Order order =
        shop.payByCard(Checkout.by(shop.customer("Ada", 0)).item(shop.mug(50), 1), "card");
    assertThat(shop.page("act?do=cancel&id=" + order.id()))
        .contains("is refunded 50", "Cancel order: 50 through the provider");

    shop.engine.orders().refund(order.id(), Money.of(5)).orElseThrow();
    shop.engine
        .payments()
        .record(order.id(), PaymentEvent.reversed("card", "dispute", Money.of(20)))
        .orElseThrow();

    assertThat(shop.exported("Sales")).isEqualTo("50");
    assertThat(shop.exported("Refunded")).isEqualTo("5");
    assertThat(shop.exported("Chargebacks")).isEqualTo("20");
    assertThat(shop.exported("Recovered")).as("the refund that was not sent").isEqualTo("5");
    assertThat(shop.exported("Net sales")).isEqualTo("30");
    assertThat(shop.exported("Charges collected")).as("unknown, and not zero").isEmpty();
    assertThat(shop.page("reports.csv")).endsWith(",".repeat(11) + "\r\n");
    assertThat(shop.text("reports")).contains("|Net sales incl. tax|30|");
  }

  @Test
  void taxIsLeftOutThroughOlderDecorators() throws Exception {
    ConsoleFixture shop = withDecorators();
    Checkout cart =
        Checkout.by(shop.customer("Ada", 0)).item(shop.mug(200), 1).addFee(Money.of(100));
    Order order = shop.payByCard(cart.tax(TaxRates.percentAdded(19)), "card");

    assertThat(ConsoleFixture.textOf(shop.orderPage(order.id())))
        .contains("|Goods|200|Charges|38|Fees|119|Total|357|")
        .doesNotContain("Tax");
    assertThat(shop.text("reports"))
        .contains("|Net sales incl. tax|357|")
        .doesNotContain("Tax", "Export provider payments", "Export journal");
    assertThat(shop.text("orders")).doesNotContain("Export tax");
    assertThat(shop.send(get("/ordering-engine/journal.csv")).getStatus()).isEqualTo(501);
    assertThat(shop.send(get("/ordering-engine/invoice-taxes.csv")).getStatus()).isEqualTo(501);
    assertThat(shop.send(get("/ordering-engine/taxes.csv")).getStatus()).isEqualTo(501);
    assertThat(shop.send(get("/ordering-engine/payments.csv")).getStatus()).isEqualTo(501);
  }

  @Test
  void writtenOffInvoiceIsNotOfferedAgainThroughOlderDecorators() throws Exception {
    ConsoleFixture shop = withDecorators();
    Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(50), 1);
    Order invoice = shop.engine.orders().place(cart).orElseThrow();
    for (String action : List.of("Allow shipping", "Ship", "Write off")) {
      assertThat(act(shop, invoice, action)).as(action).contains("banner good");
    }

    assertThat(shop.orderPage(invoice.id())).doesNotContain("do=write-off");
    assertThat(shop.exported("Written off")).isEqualTo("50");
  }

  /** Forwards every method, also newer ones, but hides the metadata. */
  private static <T> T masking(Class<T> type, Object target) {
    return proxy(
        type,
        (proxy, method, arguments) -> {
          Object result =
              method.getName().equals("metadata") ? Map.of() : method.invoke(target, arguments);
          return result instanceof Orders ? masking(Orders.class, result) : result;
        });
  }

  @Test
  void proxyThatHidesMetadataAlsoHidesItOnTheOrdersPage() {
    var shop =
        new ConsoleFixture(
            InMemoryStore.create(),
            builder -> builder.repayments(true),
            new MoneyFormat(null),
            engine -> masking(OrderingEngine.class, engine));
    Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(50), 1);
    Order order = shop.payByCard(cart.metadata("address", "Mill Road"), "card");

    assertThat(shop.orderPage(order.id())).contains("Mug").doesNotContain("Mill Road");
  }

  /** Records each accepted command, as a proxy that sends mail would, and wraps every view. */
  private static <T> T mailing(Class<T> type, Object target, List<String> accepted) {
    return proxy(
        type,
        (proxy, method, arguments) -> {
          try {
            Object result = method.invoke(target, arguments);
            if (result instanceof Outcome<?> outcome && outcome.isAccepted()) {
              accepted.add(method.getName());
            }
            return result instanceof Orders
                    || result instanceof UserOrders
                    || result instanceof Payments
                ? mailing(method.getReturnType(), result, accepted)
                : result;
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        });
  }

  @Test
  void proxySeesOnlyCommandsThatTakeEffect() throws Exception {
    List<String> accepted = new CopyOnWriteArrayList<>();
    var shop =
        new ConsoleFixture(
            InMemoryStore.create(),
            builder -> builder.repayments(true),
            new MoneyFormat(null),
            engine -> mailing(OrderingEngine.class, engine, accepted));
    Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.shirt(50).get(0), 2);
    Order paid = shop.payByCard(cart, "card");
    Order unpaid = shop.engine.orders().place(cart).orElseThrow();

    assertThat(shop.orderPage(paid.id())).contains("do=cancel", "do=refund-items", "do=exchange");
    assertThat(shop.page("act?do=refund&amount=5&id=" + paid.id())).contains("Store credit");
    String review = act(shop, unpaid, "Record payment", "reference", "bank", "amount", "98");
    assertThat(accepted).isEmpty();

    assertThat(shop.submitForm(review)).contains("Recorded a payment of 98");
    assertThat(refundAmount(shop, paid, "5")).contains("Granted a refund of 5.");
    refund(shop, paid, "unshipped-" + paid.items().get(0).id(), "1");
    refund(shop, paid, "reduction-" + paid.items().get(0).id(), "1");
    assertThat(accepted).containsExactly("record", "refund", "refundItems", "grantRefund");
  }
}
