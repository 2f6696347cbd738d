package io.orderingengine.spring.console.internal.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.event.Delivery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.spring.console.fixture.Browser;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.fixture.Waits;
import io.orderingengine.spring.console.internal.operations.AuditRunner;
import io.orderingengine.spring.console.internal.operations.NightlyAudit;
import io.orderingengine.spring.console.internal.operations.RecentActivity;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.support.EngineVersion;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;

/** Tests the console's pages. The example shop's tests cover the visual layout. */
class ConsoleRoutesTest {
  private static final String BAD_NAME = "<script>alert('1')</script> & \"O'Neil\"";
  private static final PageRequest DELAYED = PageRequest.oldestFirst(9);

  private final AtomicLong nanos = new AtomicLong();
  private final RecentActivity recent = new RecentActivity(nanos::get);
  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final OrderingEngine engine =
      OrderingEngine.builder()
          .manualMaintenance()
          .store(store)
          .events(true)
          .bestSellers(true)
          .listener(recent)
          .build();

  private final Browser browser =
      new Browser(
          MockMvcBuilders.routerFunctions(
                  new ConsoleRoutes(
                          engine,
                          recent,
                          new AccessPolicy("ADMIN", "ADMIN"),
                          new NightlyAudit(
                              new AuditRunner(engine, Clock.systemUTC()),
                              Clock.systemUTC(),
                              ZoneOffset.UTC,
                              null),
                          new MoneyFormat(null),
                          Clock.systemUTC(),
                          ZoneOffset.UTC,
                          ActionRules.DEFAULT)
                      .routes())
              .defaultRequest(get("/").principal(() -> "staff").with(ConsoleRoutesTest::asAdmin))
              .build());

  private final User user =
      engine
          .users()
          .register(
              NewUser.named(BAD_NAME).openingBalance(Money.of(1_000)).externalId("customer 7"))
          .orElseThrow();
  private final ProductOption mug =
      engine.catalog().add(NewProduct.named("Mug", Money.of(5), 3)).orElseThrow().onlyOption();

  private static MockHttpServletRequest asAdmin(MockHttpServletRequest request) {
    request.addUserRole("ADMIN");
    return request;
  }

  private Order buy() {
    return engine.orders().checkout(Checkout.by(user.id()).item(mug.id(), 1)).orElseThrow();
  }

  private MockHttpServletResponse send(MockHttpServletRequestBuilder request) {
    return browser.send(request);
  }

  private String page(String path) throws Exception {
    MockHttpServletResponse response = send(get("/ordering-engine" + path));
    assertThat(response.getStatus()).as(response.getContentAsString()).isEqualTo(200);
    return response.getContentAsString();
  }

  @Test
  void pagesShowRecentOrdersAndRejections() throws Exception {
    buy();
    assertThat(engine.orders().checkout(Checkout.by(user.id()).item(mug.id(), 99)).isAccepted())
        .isFalse();
    nanos.addAndGet(RecentActivity.INTERVAL.toNanos());
    assertThat(page("/engine"))
        .contains("<figcaption>Orders per minute</figcaption><b>1</b>")
        .contains("<figcaption>Rejections per minute</figcaption><b>1</b>")
        .contains("Out of stock");
    assertThat(page("")).contains(">Mug</a>", ">48 h<").doesNotContain("group commit");
  }

  @Test
  void enginePageShowsVersionAndSchemaVersion() throws Exception {
    assertThat(page("/engine"))
        .contains(
            "Ordering Engine %s, schema version %s"
                .formatted(EngineVersion.RELEASE, EngineVersion.SCHEMA));
  }

  @Test
  void activityOlderThanTenMinutesIsDropped() throws Exception {
    buy();
    nanos.addAndGet(RecentActivity.INTERVAL.toNanos() * (RecentActivity.INTERVALS + 6));
    assertThat(page("/engine")).contains("<figcaption>Orders per minute</figcaption><b>0</b>");
    assertThat(recent.minutes())
        .hasSize(RecentActivity.INTERVALS)
        .allMatch(minute -> minute.orders() == 0);
  }

  @Test
  void searchFindsEntitiesByIdExternalIdOrPaymentReference() throws Exception {
    Order order =
        engine
            .orders()
            .place(Checkout.by(user.id()).item(mug.id(), 2).externalId("web/17"))
            .orElseThrow();
    engine
        .payments()
        .record(order.id(), PaymentEvent.received("card-1", order.toPay()))
        .orElseThrow();
    for (String wanted : new String[] {"" + order.id(), "web/17", "card-1"}) {
      assertThat(page("/find?q=" + wanted))
          .contains("<h2>Order " + order.id() + "</h2>", "web/17", "card-1", "Mug");
    }
    for (String wanted : new String[] {"" + user.id(), "customer 7"}) {
      assertThat(page("/find?q=" + wanted)).contains("<h2>Customer</h2>", "1,000", "To ship");
    }
    assertThat(page("/find?q=" + mug.id())).contains("<h2>Option</h2>", "Mug");
    assertThat(page("/find?q=nobody")).contains("Nothing found.");
    assertThat(page("/find?of=order&q=" + user.id())).contains("Nothing found.");
    assertThat(page("/find?q=" + "9".repeat(300))).doesNotContain("<h2>");
  }

  @Test
  void userInputIsHtmlEscaped() throws Exception {
    assertThat(page("/find?q=" + user.id()))
        .contains("&lt;script&gt;alert(&#39;1&#39;)&lt;/script&gt; &amp; &quot;O&#39;Neil&quot;")
        .doesNotContain("<script>alert");
    assertThat(send(get("/ordering-engine/find").param("q", BAD_NAME)).getContentAsString())
        .doesNotContain("<script>alert");
  }

  @Test
  void deadLetterCanBeRetriedOnlyFromSameOrigin() throws Exception {
    Order order = buy();
    Delivery failing =
        Delivery.to(
                event -> {
                  throw new IllegalStateException("<closed>");
                })
            .attempts(1);
    ConsoleFixture.deliverEvents(engine, failing);
    assertThat(page("/events")).contains("&lt;closed&gt;", "Dead letter");
    assertThat(page("/find?q=" + order.id())).contains(">Event delivery failed</a>");
    long event = engine.events().delayed(DELAYED).items().get(0).eventId();
    long subject = engine.events().delayed(DELAYED).items().get(0).subjectId();
    MockHttpServletRequestBuilder retry =
        post("/ordering-engine/act")
            .param("do", "retry-event")
            .param("subject", "" + subject)
            .param("event", "" + event);
    assertThat(send(retry.header("Sec-Fetch-Site", "cross-site")).getStatus()).isEqualTo(403);
    assertThat(engine.events().delayed(DELAYED).items()).allMatch(delayed -> delayed.isSetAside());
    MockHttpServletRequestBuilder own =
        post("/ordering-engine/act")
            .param("do", "retry-event")
            .param("subject", "" + subject)
            .param("event", "" + event);
    assertThat(send(own.header("Sec-Fetch-Site", "same-origin")).getRedirectedUrl())
        .startsWith("/ordering-engine/events?saved=SAVED");
    assertThat(engine.events().delayed(DELAYED).items()).anyMatch(delayed -> !delayed.isSetAside());
  }

  @Test
  void refundIsShownAsPendingUntilMarkedAsSent() throws Exception {
    Checkout cart =
        Checkout.by(user.id())
            .item(mug.id(), 1)
            .addCharge(mug.id(), Money.of(2_001))
            .addFee(Money.of(3_002))
            .fromBalance(Money.of(7));
    Order order = engine.orders().place(cart).orElseThrow();
    ConsoleFixture.storeRefusedPayment(store, order.id(), "<b>", 1, order.createdAt());
    engine
        .payments()
        .record(order.id(), PaymentEvent.received("card", order.toPay()))
        .orElseThrow();
    assertThat(page("/find?q=<b>"))
        .contains("<h2>Order " + order.id() + "</h2>", "&lt;b&gt;", "Excess or late payment")
        .contains(
            "<dd>2,001</dd>", "<dd>3,002</dd>", "<dd>5,008</dd>", "<dd>7</dd>", "<dd>5,001</dd>");
    engine.orders().cancel(order.id()).orElseThrow();
    assertThat(ConsoleFixture.textOf(page("/find?q=card")))
        .contains("|Refund pending|card, Cancellation, |Queued|-5,001|")
        .doesNotContain("Refunded by provider", "Refunded manually");
    assertThat(page("/repayments")).contains("&lt;b&gt;", "Cancellation", "5,001");
    for (PendingRefund due : engine.payments().pendingRefunds(order.id())) {
      var returned =
          post("/ordering-engine/act")
              .param("do", "returned")
              .param("id", "" + order.id())
              .param("repayment", "" + due.id());
      assertThat(send(returned).getRedirectedUrl())
          .startsWith("/ordering-engine/repayments?saved=SAVED");
    }
    assertThat(page("/repayments")).contains("None.");
    assertThat(ConsoleFixture.textOf(page("/find?q=card")))
        .contains("|Refunded to balance|-7|Refunded manually|-5,002|Paid less refunds|0|")
        .doesNotContain("Refund pending");
  }

  private String audit() throws Exception {
    assertThat(page("/audit")).contains(">Start audit</button>");
    send(post("/ordering-engine/audit"));
    return Waits.await("the audit has ended")
        .until(() -> page("/audit"), html -> !html.contains("<progress"));
  }

  @Test
  void auditSucceedsWhenDataIsConsistent() throws Exception {
    assertThat(audit()).containsPattern("All \\d+ rows are consistent.");
  }

  @Test
  void auditPageHasLinksToInconsistentRows() throws Exception {
    long id = store.reserveIds(1);
    var bob = new UserRow(id, "Bob", null, null, Instant.EPOCH, Instant.EPOCH);
    store.commit(Changes.builder().insert(Table.USERS, bob).build());
    assertThat(audit())
        .contains("Records that do not add up: 1")
        .contains("<a href=\"find?q=" + id + "\">" + id + "</a>");
  }

  @Test
  @Tag("everything")
  void databaseOutageIsShownOnPages() throws Exception {
    store.stopResponding();
    for (String path : List.of("/ordering-engine/find?q=1", "/ordering-engine")) {
      MockHttpServletResponse response = browser.sendOnce(get(path));
      assertThat(response.getStatus()).isEqualTo(200);
      assertThat(response.getContentAsString()).contains("The database has not responded");
    }
    store.resume();
  }

  @Test
  void searchFindsBothOptionAndOrderIfBothMatchTheId() throws Exception {
    Checkout cart = Checkout.by(user.id()).item(mug.id(), 1);
    Order order = engine.orders().place(cart.externalId("" + mug.id())).orElseThrow();
    assertThat(page("/find?q=" + mug.id()))
        .contains("<h2>Option</h2>", "<h2>Order " + order.id() + "</h2>");
  }

  @Test
  void malformedHeadersAndParametersCauseNoError() throws Exception {
    assertThat(status(get("/ordering-engine").header("Accept-Language", "ko_KR;q=7")))
        .isEqualTo(200);
    assertThat(
            status(post("/ordering-engine/act").param("do", "retry-event").param("subject", "x")))
        .isEqualTo(303);
    assertThat(status(post("/ordering-engine/act").param("do", "returned"))).isEqualTo(400);
    assertThat(page("/find?of=customer&orders=x&q=" + user.id())).contains("<h2>Orders</h2>");
  }

  @Test
  void pageIsKoreanWhenBrowserPrefersKorean() throws Exception {
    MockHttpServletResponse korean =
        send(get("/ordering-engine/engine").header("Accept-Language", "ko-KR,ko;q=0.9,en;q=0.8"));
    assertThat(korean.getContentAsString()).contains("lang=\"ko\"", "분당 주문");
  }

  private int status(MockHttpServletRequestBuilder request) throws Exception {
    return send(request).getStatus();
  }

  @Test
  void overviewWithCssAndScriptIsUnder20Kilobytes() throws Exception {
    int weight = 0;
    for (String file : new String[] {"", "/console.css", "/console.js"}) {
      weight += send(get("/ordering-engine" + file)).getContentAsByteArray().length;
    }
    assertThat(weight).isPositive().isLessThan(20_000);
  }
}
