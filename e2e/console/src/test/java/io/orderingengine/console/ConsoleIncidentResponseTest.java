package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * Simulates nine production incidents in sequence, and checks that an operator can detect and
 * resolve each incident with only the console. Prints the number of clicks per incident.
 */
@Tag("everything")
final class ConsoleIncidentResponseTest {
  /** Stubs of the shop's dependencies, with switches that make them fail. */
  static class FailingDependencies {
    static final Duration LEASE = Duration.ofSeconds(10);
    static volatile CountDownLatch hanging = new CountDownLatch(0);
    static volatile boolean warehouseFails;
    static volatile boolean refundsFail;
    static volatile Duration passed = Duration.ZERO;
    static volatile Clock base = Clock.systemUTC();

    @Bean
    @Primary
    OrderingEventHandler warehouse(@Qualifier("events") OrderingEventHandler others) {
      return (OrderingEvent event) -> {
        others.handle(event);
        hanging.await();
        if (warehouseFails) {
          throw new IllegalStateException("the warehouse is closed");
        }
      };
    }

    @Bean
    @Primary
    RefundHandler provider() {
      return new RefundHandler() {
        @Override
        public String refund(RefundRequest request) {
          if (refundsFail) {
            throw new IllegalStateException("the card has expired");
          }
          return "re_" + request.key();
        }

        @Override
        public Duration keyLifetime() {
          return Duration.ofDays(1);
        }

        @Override
        public Duration lease() {
          return LEASE;
        }
      };
    }

    /** Returns a clock that the test can stop, plus an offset that the test can increase. */
    @Bean
    Clock clock() {
      return new Clock() {
        @Override
        public ZoneId getZone() {
          return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
          return this;
        }

        @Override
        public Instant instant() {
          return base.instant().plus(passed);
        }
      };
    }
  }

  private final List<String> report = new ArrayList<>();
  private ConsoleVisit visit;
  private OrderingEngine engine;
  private Product product;
  private int clicks;

  private UserId customer() {
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(1_000_000));
    return engine.users().register(rich).orElseThrow().id();
  }

  private Order buy(ProductOption option) {
    return engine.orders().checkout(Checkout.by(customer()).item(option.id(), 1)).orElseThrow();
  }

  private Order place() {
    Checkout cart = Checkout.by(customer()).item(product.options().get(0).id(), 1);
    return engine.orders().place(cart).orElseThrow();
  }

  private Order payByCard(Order order, String reference) {
    PaymentEvent received = PaymentEvent.received(reference, order.paymentAmount());
    return engine.payments().record(order.id(), received).orElseThrow();
  }

  private void click(String text) {
    clicks++;
    visit.follow(text);
  }

  private void confirm(String button, String result) {
    click(button);
    visit.awaitText(result);
  }

  private void cancelAll() {
    click("Cancel orders");
    clicks++;
    visit.press("Cancel 40 orders");
    visit.awaitText("Finished.");
  }

  private static String dollars(Money cents) {
    return BigDecimal.valueOf(cents.amount(), 2).toPlainString();
  }

  private void find(String wanted) {
    clicks++;
    visit.find("[type=search]").clear();
    visit.navigate(() -> visit.find("[type=search]").sendKeys(wanted + "\n"));
  }

  private void beginIncident() {
    visit.open("/ordering-engine");
    awaitText(" warnings.");
    clicks = 0;
  }

  private void awaitText(String words) {
    visit.until(
        "the console shows " + words,
        () -> {
          visit.browser.navigate().refresh();
          return visit.text().contains(words);
        });
  }

  private void endIncident(String incident) throws IOException {
    report.add("%-50s ended with %d clicks".formatted(incident, clicks));
    visit.screenshot("night-" + report.size());
  }

  @Test
  void everyIncidentCanBeResolvedFromConsole() throws Exception {
    try (var open = new ConsoleVisit("/ordering-engine", List.of(), FailingDependencies.class)) {
      visit = open;
      engine = visit.engine();
      product = engine.catalog().page(PageRequest.oldestFirst(1)).items().get(0);
      warehouse();
      refunds();
      database();
      payments();
      wrongPrice();
      leakedCoupon();
    }
    report.forEach(System.out::println);
    assertThat(report).hasSize(9);
  }

  private void awaitFailedDeliveries(Order order, long count) {
    visit.until(
        "the delivery has failed " + count + " times",
        () ->
            engine
                .events()
                .delayed(order.id())
                .filter(each -> each.failures() == count)
                .isPresent());
  }

  private void warehouse() throws Exception {
    beginIncident();
    Checkout cart = Checkout.by(customer()).item(product.options().get(0).id(), 1);
    visit.until("earlier events are delivered", () -> engine.events().waiting().count() == 0);
    // While the clock stands still, no backoff ends, so only the operator can cause a retry.
    FailingDependencies.base = Clock.fixed(Instant.now(), ZoneOffset.UTC);
    FailingDependencies.warehouseFails = true;
    Order order = engine.orders().checkout(cart).orElseThrow();
    awaitFailedDeliveries(order, 1);
    FailingDependencies.passed = FailingDependencies.passed.plusSeconds(11);
    awaitFailedDeliveries(order, 2);
    awaitText("the warehouse is closed");
    click("Follow-up tasks, such as order emails, are late");
    clicks++;
    visit.until(
        "the confirmation is open",
        () -> {
          visit.find("main summary").click();
          return visit.evaluate("!!document.querySelector('details[open]')");
        });
    FailingDependencies.warehouseFails = false;
    confirm("Retry all", "The change was saved.");
    visit.until("the retry has delivered the events", () -> engine.events().waiting().count() == 0);
    FailingDependencies.base = Clock.systemUTC();
    endIncident("the warehouse refuses everything");

    beginIncident();
    FailingDependencies.hanging = new CountDownLatch(1);
    buy(product.options().get(0));
    FailingDependencies.passed = FailingDependencies.passed.plusSeconds(11);
    awaitText("Follow-up tasks, such as order emails, are late");
    FailingDependencies.hanging.countDown();
    awaitText(" warnings.");
    endIncident("the warehouse hangs");
  }

  /**
   * Sends pending refunds now instead of waiting a minute for scheduled maintenance. Provider
   * failures are ignored.
   */
  private void sendRefunds() {
    var unused = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
  }

  private void refunds() throws Exception {
    beginIncident();
    FailingDependencies.refundsFail = true;
    Order order = payByCard(place(), "ch_1");
    engine.orders().cancel(order.id()).orElseThrow();
    sendRefunds();
    awaitText("failed: the card has expired");
    FailingDependencies.refundsFail = false;
    FailingDependencies.passed =
        FailingDependencies.passed.plus(
            FailingDependencies.LEASE); // outlasts the refund's lease, but not its backoff
    click("A refund of");
    click("Retry refund");
    confirm("Retry refund", "The refund will be retried.");
    visit.until(
        "the money is back",
        () -> engine.payments().pendingRefunds(PageRequest.oldestFirst(1)).items().isEmpty());
    endIncident("a refund is refused");
  }

  private void database() throws Exception {
    beginIncident();
    try (Connection only = DriverManager.getConnection("jdbc:h2:mem:shop", "sa", "");
        Statement statement = only.createStatement()) {
      statement.execute("SET EXCLUSIVE TRUE"); // blocks all other connections
      awaitText("has not responded");
      statement.execute("SET EXCLUSIVE FALSE");
    }
    awaitText(" warnings.");
    endIncident("the database does not respond");
  }

  private void payments() throws Exception {
    beginIncident();
    Order twice = payByCard(place(), "ch_2");
    payByCard(twice, "ch_3");
    find("#" + twice.id());
    awaitText("ch_3");
    endIncident("an order is paid twice (goes back by itself)");

    beginIncident();
    Order late = place();
    engine.orders().cancel(late.id()).orElseThrow();
    payByCard(late, "ch_4");
    find("ch_4");
    awaitText("Received $" + dollars(late.paymentAmount()) + " (ch_4).");
    endIncident("an order is paid too late (goes back by itself)");

    beginIncident();
    sendRefunds();
    Order unheard = place();
    find("#" + unheard.id());
    awaitText("Awaiting payment");
    click("Record payment");
    visit.fill("bankReference", "SEPA-5");
    confirm("Record payment", "Recorded a payment");
    assertThat(engine.orders().find(unheard.id()).orElseThrow().status())
        .isEqualTo(OrderStatus.PAID);
    endIncident("a transfer is on the bank statement");
  }

  /**
   * Places ordinary orders for all products as a baseline, and then advances the clock by eight
   * minutes.
   */
  private void sellAsUsual() {
    List<Product> products = engine.catalog().page(PageRequest.oldestFirst(100)).items();
    for (int i = 0; i < 60; i++) {
      ProductOption option = products.get(i % products.size()).options().get(0);
      engine.catalog().adjustStock(option.id(), 1).orElseThrow();
      buy(option);
    }
    FailingDependencies.passed = FailingDependencies.passed.plus(Duration.ofMinutes(8));
  }

  private void wrongPrice() throws Exception {
    sellAsUsual();
    ProductOption option = engine.catalog().findOption(product.options().get(0).id()).orElseThrow();
    engine.catalog().adjustStock(option.id(), 100).orElseThrow();
    engine.catalog().changePrice(option.id(), Money.of(option.price().amount() / 10)).orElseThrow();
    beginIncident();
    for (int i = 0; i < 40; i++) {
      buy(option);
    }
    awaitText("Is its price right?");
    click(
        Stream.of(product.brand(), product.name())
            .filter(part -> !part.isEmpty())
            .findFirst()
            .orElseThrow());
    click("Change price");
    visit.fill("price", dollars(option.price()));
    click("Change price");
    confirm("Change price", "The change was saved.");
    click("Orders");
    visit.fill("most", dollars(Money.of(option.price().amount() / 10)));
    click("Apply filters");
    cancelAll();
    assertThat(engine.catalog().findOption(option.id()).orElseThrow().price())
        .isEqualTo(option.price());
    endIncident("a price is a tenth of what it should be");
  }

  private void leakedCoupon() throws Exception {
    FailingDependencies.passed = FailingDependencies.passed.plus(Duration.ofHours(1));
    sellAsUsual();
    Coupon coupon =
        engine.coupons().create(NewCoupon.of(Money.of(100), 1_000).named("Staff")).orElseThrow();
    ProductOption option = product.options().get(0);
    engine.catalog().adjustStock(option.id(), 100).orElseThrow();
    beginIncident();
    for (int i = 0; i < 40; i++) {
      UserId buyer = customer();
      IssuedCouponId issued = engine.coupons().issue(coupon.id(), buyer).orElseThrow().id();
      engine
          .orders()
          .checkout(Checkout.by(buyer).item(option.id(), 1).coupon(issued))
          .orElseThrow();
    }
    awaitText("Coupon Staff");
    click("Coupon Staff");
    click("Stop coupon");
    confirm("Stop coupon", "The coupon is stopped.");
    click("Orders");
    cancelAll();
    endIncident("a coupon has leaked");
  }
}
