package io.orderingengine.spring.console.internal.action;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.fixture.Waits;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the message after an action matches the action's actual effect, including after
 * duplicate submissions and database failures.
 */
final class ActionResultMessagesTest {

  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final ProductOptionId mug = shop.mug(3_800);
  private final Checkout cart = Checkout.by(shop.customer("Ada", 1_000_000)).item(mug, 1);

  private Order paid() {
    return shop.engine.orders().checkout(cart).orElseThrow();
  }

  private String form(String action, Object id) throws Exception {
    return shop.page("act?do=" + action + "&id=" + id);
  }

  private StockLevel level() {
    return shop.engine.catalog().stockLevel(mug).orElseThrow();
  }

  /**
   * Enters a unit count into the stock form's only visible field, submits the form, and returns the
   * text of the next page.
   */
  private String count(int units) throws Exception {
    String form = form("stock", mug);
    Matcher field = Pattern.compile("<label>[^<]*<input [^>]*name=\"(\\w+)\"").matcher(form);
    assertThat(field.find()).isTrue();
    return textOf(shop.submitForm(form, field.group(1), "" + units));
  }

  @Test
  void resubmittedRefundShowsOriginalResultOnAnyProcess() throws Exception {
    Order order = paid();
    String form = shop.review(form("refund", order.id()), "amount", "10");
    String first = textOf(shop.submitForm(form, "amount", "10"));

    for (ConsoleFixture process : List.of(shop, ConsoleFixture.inDollars(store))) {
      assertThat(textOf(process.submitForm(form, "amount", "10")))
          .contains(
              "Refunded $10.00 to the customer's balance. The form was submitted more than once");
    }
    assertThat(first).contains("|Refunded $10.00 to the customer's balance.|");
    assertThat(shop.find(order).refundedAmount()).isEqualTo(Money.of(1_000));
  }

  @Test
  void successIsShownWhenTwoProcessesHandleSameFormConcurrently() throws Exception {
    Order order = paid();
    String form = form("cancel", order.id());
    var other = new FutureTask<>(() -> ConsoleFixture.inDollars(store).submitForm(form));
    store.beforeNextCommit(other);

    assertThat(textOf(shop.submitForm(form))).contains("The order was cancelled.");
    assertThat(textOf(other.get()))
        .contains("|The order was cancelled. $38.00 was credited to the balance.|");
  }

  @Test
  void duplicatePriceChangeWaitsForFirstSubmission() throws Exception {
    String form = shop.submitForm(form("price", mug), "price", "12");
    var second = new FutureTask<>(() -> shop.submitForm(form));
    store.beforeNextCommit(() -> startUntilBlocked(second));

    assertThat(textOf(shop.submitForm(form))).contains("|The change was saved.|");
    assertThat(textOf(second.get())).contains("The change was saved. The form was submitted more");
    assertThat(textOf(ConsoleFixture.inDollars(store).submitForm(form)))
        .contains("the first submission may have taken effect");
  }

  private static void startUntilBlocked(Runnable request) {
    var thread = new Thread(request);
    thread.start();
    Waits.await("the request is blocked or has ended")
        .until(() -> !thread.isAlive() || thread.getState() == Thread.State.BLOCKED);
  }

  @Test
  void enteredStockIncludesReservedUnits() throws Exception {
    Stream.generate(this::paid).limit(4).forEach(order -> {});

    String page = count(9);

    assertThat(level()).isEqualTo(new StockLevel(mug, 9, 4, 5, 0));
    assertThat(page).contains("|On hand|9|Reserved|4|Available|5|");
  }

  @Test
  void stockThatWasSetToZeroStaysZeroWhenOrdersAreCancelled() throws Exception {
    Stream.generate(this::paid).limit(3).forEach(order -> {});
    count(0);
    String form = shop.page("act?do=cancel-orders&option=" + mug);

    shop.submitForm(form);

    assertThat(level()).isEqualTo(new StockLevel(mug, 0, 0, 0, 0));
    assertThat(textOf(form)).contains("|Restock the units|Do not restock|");
  }

  @Test
  void cancellationsDoNotRestockWhenOperatorOptsOut() throws Exception {
    Order first = paid();
    paid();

    shop.submitForm(form("cancel", first.id()), "restock", "false");
    store.commitsLeft.set(0);
    String interrupted =
        shop.submitForm(shop.page("act?do=cancel-orders&option=" + mug), "restock", "false");
    store.commitsLeft.set(Integer.MAX_VALUE);
    shop.submitForm(interrupted);

    assertThat(level()).isEqualTo(new StockLevel(mug, 998, 0, 998, 0));
  }

  @Test
  @Tag("everything")
  void refundCanBeResubmittedAfterOutage() throws Exception {
    Order order = paid();
    String form = shop.review(form("refund", order.id()), "amount", "10");
    store.isDown = true;

    String failed = shop.submitForm(form, "amount", "10");

    assertThat(textOf(failed))
        .contains("This request moved no money", "submit this form again", "Open the history")
        .doesNotContain("gone");
    store.isDown = false;
    assertThat(textOf(shop.submitForm(failed)))
        .contains("|Refunded $10.00 to the customer's balance.|");
  }

  @Test
  @Tag("everything")
  void refundOutcomeIsShownAsUnknownWhenResponseIsLost() throws Exception {
    Order order = paid();
    String form = shop.review(form("refund", order.id()), "amount", "10");
    store.losesNextResponse = true;

    String unknown = shop.submitForm(form, "amount", "10");

    assertThat(List.of(unknown, shop.submitForm(unknown)))
        .allMatch(page -> page.contains("money may have moved") && !page.contains("no money"));
    store.isDown = false;
    assertThat(textOf(ConsoleFixture.inDollars(store).submitForm(unknown)))
        .contains("Refunded $10.00 to the customer's balance.");
    assertThat(shop.find(order).refundedAmount()).isEqualTo(Money.of(1_000));
  }

  @Test
  void failureWhileStoppingCouponIsReportedAsUnknownOutcome() throws Exception {
    CouponId staff = shop.engine.coupons().create(NewCoupon.of(Money.of(1), 9)).orElseThrow().id();
    String form = form("stop-coupon", staff);
    store.commitsLeft.set(0);

    assertThat(textOf(shop.submitForm(form))).contains("The outcome is unknown");
  }

  @Test
  void noOpRequestsAreNotReportedAsSaved() throws Exception {
    Order order = paid();
    List<String> pages = new ArrayList<>();
    for (String action : List.of("stock", "price", "sale&on=true", "retry-events")) {
      pages.add(shop.submitForm(form(action, mug)));
    }
    var accept = post("/ordering-engine/act").param("do", "accept").param("id", "" + order.id());
    pages.add(shop.page(String.valueOf(shop.send(accept).getRedirectedUrl())));

    assertThat(pages.stream().map(ConsoleFixture::textOf))
        .allSatisfy(text -> assertThat(text).doesNotContain("saved").contains("changed nothing"));
  }
}
