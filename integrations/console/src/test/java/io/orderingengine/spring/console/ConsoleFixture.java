package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.report.Reports;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spring.console.internal.operations.AuditRunner;
import io.orderingengine.spring.console.internal.operations.NightlyAudit;
import io.orderingengine.spring.console.internal.operations.RecentActivity;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.spring.console.internal.web.AccessPolicy;
import io.orderingengine.spring.console.internal.web.ConsoleRoutes;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;
import org.springframework.web.util.HtmlUtils;

/**
 * A test fixture with an engine, its console, and helpers that browse the console through MockMvc.
 * The clock moves only when a test advances it. The nightly audit is set to 4:00 UTC.
 */
final class ConsoleFixture {
  /** The base URI of the relative links on the console's pages. */
  private static final URI BASE = URI.create("/ordering-engine/");

  /**
   * The console's time zone, UTC+9. The fixture's clock starts at 21:00 on March 1 in this zone.
   */
  private static final ZoneId ZONE = ZoneId.of("Asia/Seoul");

  private final AtomicLong nanos = new AtomicLong();
  final RecentActivity recent = new RecentActivity(nanos::get);
  final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T12:00:00Z"));
  final OrderingEngine engine;
  final NightlyAudit nightly;
  final RouterFunction<ServerResponse> routes;
  private final MockMvc web;

  String language = "en";

  /** The signed-in user, or null to send anonymous requests. */
  @Nullable String user = "staff";

  String role = "OPERATOR";

  ConsoleFixture() {
    this(InMemoryStore.create());
  }

  ConsoleFixture(OrderingStore store) {
    this(store, new MoneyFormat(null));
  }

  ConsoleFixture(OrderingStore store, MoneyFormat money) {
    this(store, money, UnaryOperator.identity(), ActionRules.DEFAULT);
  }

  /** Creates a console whose engine's {@link Reports} are wrapped by the given function. */
  static ConsoleFixture withReports(UnaryOperator<Reports> reports) {
    return new ConsoleFixture(
        InMemoryStore.create(),
        new MoneyFormat(null),
        engine ->
            (OrderingEngine)
                Proxy.newProxyInstance(
                    OrderingEngine.class.getClassLoader(),
                    new Class<?>[] {OrderingEngine.class},
                    (proxy, method, arguments) ->
                        method.getName().equals("reports")
                            ? reports.apply(engine.reports())
                            : method.invoke(engine, arguments)),
        ActionRules.DEFAULT);
  }

  ConsoleFixture(
      OrderingStore store,
      MoneyFormat money,
      UnaryOperator<OrderingEngine> wrapper,
      ActionRules rules) {
    OrderingEngineBuilder builder =
        OrderingEngine.builder().manualMaintenance().store(store).clock(clock);
    engine = builder.events(true).bestSellers(true).listener(recent).build();
    nightly = new NightlyAudit(new AuditRunner(engine, clock), clock, ZoneOffset.UTC, 4);
    var console =
        new ConsoleRoutes(
            wrapper.apply(engine),
            recent,
            new AccessPolicy("ADMIN", "OPERATOR"),
            nightly,
            money,
            clock,
            ZONE,
            rules);
    routes = console.routes();
    web = MockMvcBuilders.routerFunctions(routes).build();
  }

  /**
   * Creates a console that shows US dollars. Two consoles share nothing but the store, so a second
   * console simulates another process.
   */
  static ConsoleFixture inDollars(OrderingStore store) {
    return new ConsoleFixture(store, new MoneyFormat(Currency.getInstance("USD")));
  }

  static ConsoleFixture withCreditLimit(OrderingStore store, long limit) {
    return withRules(store, new ActionRules(Money.of(limit), null, Set.of(), List.of()));
  }

  static ConsoleFixture withRules(OrderingStore store, ActionRules rules) {
    return new ConsoleFixture(store, new MoneyFormat(null), UnaryOperator.identity(), rules);
  }

  /** Returns the relative path of each page and export. */
  static List<String> paths(RouterFunction<ServerResponse> routes) {
    return Pattern.compile("GET && /ordering-engine/([\\w.-]*)")
        .matcher(routes.toString())
        .results()
        .map(route -> route.group(1))
        .toList();
  }

  Order find(Order order) {
    return engine.orders().find(order.id()).orElseThrow();
  }

  MockHttpServletResponse send(MockHttpServletRequestBuilder request) throws Exception {
    request.header("Accept-Language", language);
    if (user != null) {
      request
          .principal(() -> user)
          .with(
              sent -> {
                sent.addUserRole(role);
                return sent;
              });
    }
    MockHttpServletResponse response = web.perform(request).andReturn().getResponse();
    response.setCharacterEncoding("UTF-8");
    return response;
  }

  UserId customer(String name, long balance) {
    NewUser user = NewUser.named(name).openingBalance(Money.of(balance));
    return engine.users().register(user).orElseThrow().id();
  }

  ProductOptionId mug(long price) {
    NewProduct mug = NewProduct.named("Mug", Money.of(price), 1_000);
    return engine.catalog().add(mug).orElseThrow().onlyOption().id();
  }

  /** Adds a shirt with ten units of each size, and returns the sizes S and M. */
  List<ProductOptionId> shirt(long price) {
    NewProduct shirt =
        NewProduct.named("Shirt").option("S", Money.of(price), 10).option("M", Money.of(price), 10);
    return engine.catalog().add(shirt).orElseThrow().options().stream()
        .map(ProductOption::id)
        .toList();
  }

  String orderPage(OrderId order) {
    return loadedPage(EntityType.ORDER.url(order.value()));
  }

  /** Reloads a page that exceeds its time limit, as the first page of a cold, busy JVM can. */
  String loadedPage(String address) {
    String timeout = Message.TOO_SLOW.in(Locale.forLanguageTag(language)).replace("%d", "\\d+");
    return Waits.await("the page loads within its time limit")
        .until(() -> page(address), Pattern.compile(timeout).asPredicate().negate());
  }

  /**
   * Returns an amount of the shop's only order: above its forms, on its customer's page and in the
   * export.
   */
  List<String> amounts(OrderId id, String label) throws Exception {
    UserId customer = engine.orders().find(id).orElseThrow().userId();
    return List.of(
        fact(page("act?do=cancel&id=" + id), label),
        amount(
            page(EntityType.CUSTOMER.url(customer.value())), "data-label=\"" + label + "\"[^>]*>"),
        exported(label));
  }

  static String fact(String page, String label) {
    return amount(page, "<dt>" + label + "</dt><dd>");
  }

  private static String amount(String page, String before) {
    Matcher amount = Pattern.compile(before + "([^<]+)").matcher(page);
    return amount.find() ? amount.group(1).replace(",", "") : "0";
  }

  /** Returns a cell of the first exported order. */
  String exported(String column) throws Exception {
    List<List<String>> rows =
        page("orders.csv")
            .replace(", ", " ")
            .replace("\"", "")
            .lines()
            .map(line -> List.of(line.split(",", -1)))
            .toList();
    return rows.get(1).get(rows.get(0).indexOf(column));
  }

  /** Places an order, and pays it through a provider. */
  Order payByCard(Checkout cart, String paymentId) {
    Order order = engine.orders().place(cart).orElseThrow();
    return engine
        .payments()
        .record(order.id(), PaymentEvent.received(paymentId, order.toPay()))
        .orElseThrow();
  }

  /** Sends the refunds that are ready through a handler. */
  MaintenanceReport sendRefunds(RefundHandler handler) {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(handler);
    return engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
  }

  int deliverEvents(Delivery delivery) {
    return deliverEvents(engine, delivery);
  }

  /** Delivers the pending events, and returns the number of successful deliveries. */
  static int deliverEvents(OrderingEngine engine, Delivery delivery) {
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(delivery);
    return engine.maintenance().runOnce(MaintenanceTask.EVENTS).deliveredEvents();
  }

  /**
   * Stores a refused payment with a pending refund of its whole amount. Stored shops have these
   * rows, but no call of the engine writes them.
   */
  static void storeRefusedPayment(
      OrderingStore store, OrderId order, String paymentId, long amount, Instant at) {
    long id = store.reserveIds(2);
    String reason = RepaymentReason.UNUSABLE_PAYMENT.name();
    store.commit(
        Changes.builder()
            .insert(
                Table.OUTSIDE_PAYMENTS,
                new OutsidePaymentRow(
                    id, order.value(), paymentId, amount, /* isRefused= */ true, at, at))
            .insert(
                Table.REPAYMENTS,
                RepaymentRow.pending(
                    id + 1, order.value(), reason, paymentId, amount, at, "refund-" + id))
            .build());
  }

  /** Reloads the overview until today's totals have been calculated, and returns its HTML. */
  String overview() {
    return Waits.await("the totals are calculated")
        .until(() -> page(""), html -> !html.contains("being calculated"));
  }

  void advanceTime(Duration time) {
    clock.advance(time);
    nanos.addAndGet(time.toNanos());
  }

  /** Requests a console page, asserts status 200, and returns the HTML. */
  String page(String address) throws Exception {
    MockHttpServletResponse response = send(get(BASE.resolve(address)));
    assertThat(response.getStatus()).isEqualTo(200);
    return response.getContentAsString();
  }

  /** Returns a page's text. Each sequence of adjacent HTML tags is replaced by "|". */
  String text(String address) throws Exception {
    return textOf(page(address));
  }

  static String textOf(String page) {
    String main = page.substring(Math.max(0, page.indexOf("<main")));
    return HtmlUtils.htmlUnescape(main.replaceAll("(<[^>]*>)+", "|"));
  }

  /** Returns the URL of the first link with this text, or else of the first that starts with it. */
  static String linkOf(String page, String text) {
    String main = page.substring(Math.max(0, page.indexOf("<main")));
    String content = main.contains(">" + text + "</a>") && !text.isEmpty() ? text + "</a>" : text;
    Matcher link =
        Pattern.compile("<a [^>]*href=\"([^\"]*)\"[^>]*>" + Pattern.quote(content)).matcher(main);
    assertThat(link.find()).as("link %s", text).isTrue();
    return HtmlUtils.htmlUnescape(link.group(1));
  }

  /** Presses the export button of a file, as a browser would after these edits of its form. */
  String export(String page, String file, String... typed) throws Exception {
    assertThat(page)
        .containsPattern("<button(?=[^>]* form=\"filter\")[^>]* formaction=\"" + file + "\"");
    String form = page.substring(page.indexOf("id=\"filter\""));
    Map<String, String> fields = inputs(form.substring(0, form.indexOf("</form>")));
    for (int i = 0; i < typed.length; i += 2) {
      fields.put(typed[i], typed[i + 1]);
    }
    MockHttpServletRequestBuilder request = get(BASE.resolve(file));
    fields.forEach(request::param);
    return send(request).getContentAsString();
  }

  private static Map<String, String> inputs(String html) {
    Map<String, String> fields = new HashMap<>();
    Pattern.compile("<input [^>]*>")
        .matcher(html)
        .results()
        .map(MatchResult::group)
        .forEach(input -> fields.put(attribute("name", input), attribute("value", input)));
    return fields;
  }

  /** Opens a confirmation page, submits its form, and returns the text of the next page. */
  String performAction(String address, String... typed) throws Exception {
    return textOf(submitForm(page(address), typed));
  }

  /**
   * Submits a page's form, and returns the HTML of the next page.
   *
   * @param typed field names alternating with their values
   */
  String submitForm(String page, String... typed) throws Exception {
    MockHttpServletResponse response = send(form(page, typed));
    String next = response.getRedirectedUrl();
    return next == null ? response.getContentAsString() : page(next);
  }

  /** Submits a form, and then confirms the review that it must lead to. */
  String reviewAndSubmit(String page, String... typed) throws Exception {
    return submitForm(review(page, typed), typed);
  }

  /** Submits a form that must lead to a review, and returns that page. */
  String review(String page, String... typed) throws Exception {
    String review = submitForm(page, typed);
    assertThat(review).contains(" effect\"");
    return review;
  }

  static MockHttpServletRequestBuilder form(String page, String... typed) {
    String main = page.substring(page.indexOf("<main"));
    assertThat(main).as("a page with a form").contains("<form");
    Map<String, String> fields = inputs(main);
    if (main.contains("name=\"confirmed\"")) {
      fields.put("confirmed", "true"); // sent by the submit button
    }
    if (main.contains("name=\"pressed\"")) {
      fields.put("pressed", "true");
    }
    for (int i = 0; i < typed.length; i += 2) {
      fields.put(typed[i], typed[i + 1]);
    }
    MockHttpServletRequestBuilder form = post(BASE.resolve("act"));
    fields.forEach(form::param);
    return form;
  }

  private static String attribute(String name, String tag) {
    Matcher value = Pattern.compile(" " + name + "=\"([^\"]*)\"").matcher(tag);
    return value.find() ? HtmlUtils.htmlUnescape(value.group(1)) : "";
  }
}
