package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.balance.Balances;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Events;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.Payments;
import io.orderingengine.report.Reports;
import io.orderingengine.spi.Table;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.Users;
import io.orderingengine.value.Money;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.util.HtmlUtils;

/** Tests that the whole console respects an application's proxies and decorators. */
final class GuardingProxiesTest extends ProxiedConsole {
  /** The newest jar whose API applications may have written their proxies for. */
  private static final Path RELEASED = Path.of("../../e2e/compatibility/released/v13/core.jar");

  private static final Set<String> NEWER_ACTIONS = Set.of("refund-store-credit", "correct-payment");

  private static final Set<String> ACTIONS_WITHOUT_MONEY =
      Set.of(
          "stop-coupon",
          "stop-issuing",
          "sale",
          "on-sale",
          "price",
          "stock",
          "incoming",
          "product-external-id",
          "option-external-id",
          "coupon-external-id",
          "accept",
          "metadata",
          "ship",
          "ship-orders",
          "already-left",
          "void-shipment",
          "tracking",
          "retry-event",
          "retry-events",
          "not-refunded");

  private static boolean isNewerThan(ClassLoader release, Method method) {
    try {
      return Stream.of(release.loadClass(method.getDeclaringClass().getName()).getMethods())
          .noneMatch(known -> signature(known).equals(signature(method)));
    } catch (ClassNotFoundException newType) {
      return true;
    }
  }

  @ParameterizedTest
  @MethodSource("moneyForms")
  void noFormGetsAroundARefusedCall(MoneyForm form) throws Exception {
    List<String> input = form.input().apply(this);

    isRefused = method -> signature(method).startsWith(form.guard());
    assertThat(changesRows(form, input)).as("while the call is refused").isFalse();

    isRefused = method -> false;
    assertThat(changesRows(form, input)).as("while the call is permitted").isTrue();
  }

  @ParameterizedTest
  @MethodSource("moneyForms")
  void noRefusalAfterTheCommitTurnsAnActionIntoAnError(MoneyForm form) throws Exception {
    List<String> input = form.input().apply(this);
    String[] typed =
        Stream.concat(input.stream().skip(1), Stream.of("note", "asked by phone"))
            .toArray(String[]::new);
    String page = shop.loadedPage("act?do=" + form.action() + "&" + input.get(0));
    List<Object> before = rows();
    isRefused = method -> !rows().equals(before);

    for (int step = 0; step < 3 && rows().equals(before); step++) {
      MockHttpServletResponse response = shop.send(ConsoleFixture.form(page, typed));
      assertThat(response.getStatus()).isIn(200, 303);
      page = response.getContentAsString();
    }

    assertThat(rows()).isNotEqualTo(before);
  }

  @Test
  void scriptsRefundSucceedsIfOrdersCannotBeListed() throws Exception {
    Order order = paid();
    isRefused = method -> signature(method).startsWith("page(");

    MockHttpServletResponse response =
        shop.send(
            post("/ordering-engine/act")
                .param("do", "refund")
                .param("id", "" + order.id())
                .param("amount", "500")
                .param("refundTo", "credit"));

    assertThat(response.getStatus()).isEqualTo(303);
    assertThat(shop.find(order).refundedAmount()).isEqualTo(Money.of(500));
  }

  @Test
  void unspentCreditIsRefundedIfOnlyTheCallWithoutAnAmountIsPermitted() throws Exception {
    isRefused = method -> signature(method).equals("refundStoreCredit(OrderId, Money, String)");
    var form = new MoneyForm("refund-store-credit", "", it -> on(withCredit(0)));

    assertThat(changesRows(form, form.input().apply(this))).isTrue();
  }

  @Test
  void paymentExportOmitsTheOrdersThatTheListHides() throws Exception {
    Order hidden = paid();
    paid();
    isHidden = order -> order.id().equals(hidden.id());

    assertThat(shop.page("payments.csv")).contains("pi_2").doesNotContain("pi_1");
  }

  @Test
  void searchByEmailShowsNobodyIfTheSearchIsRefused() throws Exception {
    shop.engine.users().register(NewUser.named("Grace").email("hopper@example.org")).orElseThrow();
    assertThat(shop.loadedPage("find?q=hopper@example.org")).contains("Grace");

    isRefused = method -> signature(method).equals("search(String, int)");

    assertThat(shop.loadedPage("find?q=hopper@example.org")).doesNotContain("Grace");
  }

  @Test
  void orderAndExportHaveTheEmailAddressUnlessItsUserIsHidden() throws Exception {
    shop.engine.users().change(ada, "Ada", "=ada+lp?cc=x@example.org").orElseThrow();
    Order order = paid();

    assertThat(shop.orderPage(order.id()))
        .contains("href=\"mailto:%3Dada%2Blp%3Fcc%3Dx@example.org\"");
    assertThat(shop.page("orders.csv"))
        .contains(",\"Email\"\r\n")
        .endsWith(",\"'=ada+lp?cc=x@example.org\"\r\n");
    hidesUsers = true;
    assertThat(shop.orderPage(order.id()) + shop.page("orders.csv")).doesNotContain("example.org");
  }

  @Test
  void exactAddressComesBeforeNewerOnesThatContainIt() {
    shop.engine.users().register(NewUser.named("Ann").email("ann@example.org")).orElseThrow();
    for (int i = 0; i < 60; i++) {
      shop.advanceTime(Duration.ofSeconds(1));
      shop.engine
          .users()
          .register(NewUser.named("Joann").email(i + "joann@example.org"))
          .orElseThrow();
    }

    assertThat(ConsoleFixture.textOf(shop.loadedPage("find?q=Ann@example.org")))
        .containsSubsequence("|ann@example.org|", "|59joann@example.org|");
  }

  @Test
  void everyActionIsAMoneyFormOrMovesNoMoney() {
    assertThat(actionCodes())
        .containsOnly(
            Stream.concat(moneyForms().map(MoneyForm::action), ACTIONS_WITHOUT_MONEY.stream())
                .toArray(String[]::new));
  }

  @Test
  void everyPageFormAndExportWorksWithOnlyReleasedMethods() throws Exception {
    try (var release =
        new URLClassLoader(
            new URL[] {RELEASED.toRealPath().toUri().toURL()},
            ClassLoader.getPlatformClassLoader())) {
      isRefused = method -> isNewerThan(release, method);
      shop.engine.coupons().create(NewCoupon.percent(10, 9).named("Spring")).orElseThrow();
      for (MoneyForm form :
          moneyForms().filter(each -> !NEWER_ACTIONS.contains(each.action())).toList()) {
        assertThat(changesRows(form, form.input().apply(this))).as("%s", form).isTrue();
      }
      withCredit(0);
      paid();

      assertThat(crawl()).hasSizeGreaterThan(100);
      assertThat(shop.page("reports.csv").lines()).hasSize(31);
      assertThat(shop.page("orders.csv").lines())
          .hasSize(1 + store.queries().chunk(Table.ORDERS, 0, 99).size());
    }
  }

  /** Opens each route and each link, submits each form of an action, and returns the addresses. */
  private Set<String> crawl() throws Exception {
    Deque<String> open = new ArrayDeque<>(ConsoleFixture.paths(shop.routes));
    Set<String> seen = new HashSet<>(open);
    List<String> forms = new ArrayList<>();
    while (!open.isEmpty()) {
      String address = open.remove();
      MockHttpServletResponse response =
          shop.send(get(URI.create("/ordering-engine/").resolve(address)));
      String page = response.getContentAsString();
      assertThat(page).as(address).doesNotContain("refused: ", "incomplete");
      assertThat(response.getStatus()).as(address).isIn(200, address.equals("act") ? 400 : 501);
      boolean isNewerCommand = address.contains("refund-store-credit");
      if (address.startsWith("act?")
          && !isNewerCommand
          && page.indexOf("<form", page.indexOf("<main")) > 0) {
        forms.add(page);
      }
      Pattern.compile("<a [^>]*href=\"([^\"#]+)")
          .matcher(page)
          .results()
          .map(link -> HtmlUtils.htmlUnescape(link.group(1)))
          .filter(seen::add)
          .forEach(open::add);
    }
    for (String form : forms) {
      assertThat(shop.submitForm(form))
          .doesNotContain("refused: ", Message.OUTCOME_UNKNOWN.in(Locale.ENGLISH));
    }
    return seen;
  }

  /** A decorator that is no proxy, and forbids the reports. */
  private record WithoutReports(OrderingEngine engine) implements OrderingEngine {
    @Override
    public Reports reports() {
      throw new SecurityException("refused: reports");
    }

    @Override
    public Users users() {
      return engine.users();
    }

    @Override
    public Catalog catalog() {
      return engine.catalog();
    }

    @Override
    public Coupons coupons() {
      return engine.coupons();
    }

    @Override
    public Balances balances() {
      return engine.balances();
    }

    @Override
    public Orders orders() {
      return engine.orders();
    }

    @Override
    public Payments payments() {
      return engine.payments();
    }

    @Override
    public Events events() {
      return engine.events();
    }

    @Override
    public AuditReport audit(DoubleConsumer progress) {
      return engine.audit(progress);
    }

    @Override
    public int forgetKeys(Duration age, int max) {
      return 0;
    }

    @Override
    public void close() {}
  }

  @Test
  void ordersAreListedAndCancelledBehindADecoratorThatThrowsForReports() throws Exception {
    Order order = paid();
    var decorated =
        new ConsoleFixture(
            store, builder -> builder.repayments(true), new MoneyFormat(null), WithoutReports::new);

    assertThat(decorated.loadedPage("orders"))
        .contains(">" + order.id() + "<")
        .doesNotContain("refused");
    decorated.performAction("act?do=cancel-orders&option=" + mug);

    assertThat(shop.find(order).state()).isEqualTo(OrderState.CANCELLED);
  }

  @ParameterizedTest
  @CsvSource({
    "setStockOnHand, true",
    "setStockOnHand, false",
    "adjustIncoming, true",
    "adjustIncoming, false"
  })
  void proxyThatGuardsAnOlderStockCallGuardsIncomingUnits(String call, boolean throwing)
      throws Exception {
    String review =
        shop.submitForm(shop.loadedPage("act?do=incoming&id=" + mug), "incoming", "500");
    List<Object> before = rows();
    isRefused = method -> throwing && method.getName().equals(call);
    isRejected = method -> method.getName().equals(call);

    shop.send(ConsoleFixture.form(review));

    assertThat(rows()).isEqualTo(before);
  }

  @Test
  void olderDecoratorGetsNeitherTheSecondFigureNorTheMissingUnits() throws Exception {
    paid();
    shop.engine.catalog().setStockOnHand(mug, 1).orElseThrow();
    isRefused = method -> Set.of("setStockLevel", "missingUnits").contains(method.getName());

    assertThat(
            shop.loadedPage("shortages")
                + shop.loadedPage("orders?option=" + mug)
                + shop.loadedPage("act?do=refund-units&option=" + mug))
        .doesNotContain("units=missing");
    assertThat(shop.loadedPage("act?do=refund-units&units=missing&option=" + mug))
        .contains("does not support");
    String form = shop.loadedPage("act?do=incoming&id=" + mug);
    shop.reviewAndSubmit(form, "incoming", "3");

    assertThat(form).doesNotContain("onHand");
    assertThat(shop.engine.catalog().incoming(List.of(mug))).containsEntry(mug, 3L);
  }

  @Test
  void ordersToShipStayHiddenBehindWaitingOrders() throws Exception {
    shop.engine.catalog().setStockLevel(mug, 0, 2_100, null).orElseThrow();
    Stream.generate(this::paid).limit(1_050).forEach(waiting -> {});
    shop.advanceTime(Duration.ofSeconds(1));
    Checkout other = Checkout.by(ada).item(shop.mug(5), 1);
    Order hidden = shop.payByCard(other, "hidden");
    Order visible = shop.payByCard(other, "visible");
    isHidden = order -> order.id().equals(hidden.id());

    assertThat(shop.page("orders.csv?state=AWAITING_SHIPMENT").lines().skip(1))
        .singleElement()
        .asString()
        .contains("" + visible.id());
    assertThat(ConsoleFixture.textOf(shop.overview())).doesNotContain("|To ship|2|");
  }
}
