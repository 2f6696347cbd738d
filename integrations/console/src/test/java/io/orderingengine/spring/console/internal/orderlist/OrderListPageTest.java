package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OrderListPageTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final UserId ada = shop.customer("Ada", 1_000_000);
  private final ProductOptionId mug = shop.mug(3_800);

  private Order buy(Checkout cart) {
    return shop.engine.orders().checkout(cart).orElseThrow();
  }

  /** Returns the ids of the listed orders, following the "More" links through all pages. */
  private List<OrderId> listed(String address) throws Exception {
    String page = shop.page(address);
    List<OrderId> ids = new ArrayList<>();
    Pattern.compile("of=order&amp;q=(\\d+)")
        .matcher(page)
        .results()
        .forEach(link -> ids.add(OrderId.of(Long.parseLong(link.group(1)))));
    if (page.contains(">More</a>")) {
      ids.addAll(listed(linkOf(page, "More")));
    }
    return ids;
  }

  @Test
  void ordersCanBeFilteredByStateAndAmount() throws Exception {
    OrderId paid = buy(Checkout.by(ada).item(mug, 1)).id();
    OrderId unpaid = shop.engine.orders().place(Checkout.by(ada).item(mug, 2)).orElseThrow().id();

    assertThat(shop.text("orders"))
        .contains("|Status|All|To ship|Waiting for stock|On hold|Awaiting payment|");
    assertThat(listed("orders?state=AWAITING_SHIPMENT")).containsExactly(paid);
    assertThat(listed("orders?state=AWAITING_PAYMENT")).containsExactly(unpaid);
    assertThat(listed("orders?least=3801")).containsExactly(unpaid);

    assertThat(listed("orders?product=987654321")).isEmpty();
  }

  @Test
  void eachOrderIsListedOnceWhenFilteringByProduct() throws Exception {
    NewProduct sizes =
        NewProduct.of("Acme", "Shirt").option("S", Money.of(1), 999).option("M", Money.of(1), 999);
    Product shirt = shop.engine.catalog().add(sizes).orElseThrow();
    List<OrderId> newestFirst = new ArrayList<>();
    for (int i = 0; i < 130; i++) {
      Checkout cart = Checkout.by(ada).item(shirt.options().get(i % 2).id(), 1);
      newestFirst.add(
          0, buy(i % 3 == 0 ? cart.item(shirt.options().get(1 - i % 2).id(), 1) : cart).id());
      buy(Checkout.by(ada).item(mug, 1));
    }
    assertThat(listed("orders?product=" + shirt.id())).isEqualTo(newestFirst);
  }

  @Test
  void noOrderIsSkippedWhenThePageOfOneOptionEndsEarly() throws Exception {
    NewProduct sizes =
        NewProduct.of("Acme", "Shirt").option("S", Money.of(1), 99).option("M", Money.of(1), 99);
    Product shirt = shop.engine.catalog().add(sizes).orElseThrow();
    Checkout narrow = Checkout.by(ada).item(shirt.option("M").id(), 1);
    Checkout wide = Checkout.by(ada).item(shirt.option("S").id(), 1);
    for (int i = 1; i < Checkout.MAX_ITEMS; i++) {
      wide = wide.item(shop.mug(1), 1);
    }

    List<OrderId> newestFirst = new ArrayList<>();
    for (int i = 0; i < 23; i++) {
      newestFirst.add(0, buy(narrow).id());
      newestFirst.add(0, buy(wide).id());
    }

    assertThat(listed("orders?product=" + shirt.id())).isEqualTo(newestFirst);
  }

  /** Returns the value that the browser submits for an entry of a drop-down list. */
  private static String valueOf(String entry, String page) {
    Matcher option = Pattern.compile("<option value=\"([^\"]*)\"[^>]*>" + entry).matcher(page);
    assertThat(option.find()).as(entry).isTrue();
    return option.group(1);
  }

  @Test
  void oldOrdersAreFoundWhenFilterHasNoTimeLimit() throws Exception {
    Order reversed = shop.engine.orders().place(Checkout.by(ada).item(mug, 1)).orElseThrow();
    Payments payments = shop.engine.payments();
    payments.record(reversed.id(), PaymentEvent.received("ch_1", reversed.toPay())).orElseThrow();
    payments
        .record(reversed.id(), PaymentEvent.reversed("ch_1", "dp_1", reversed.toPay()))
        .orElseThrow();
    Order refunded = buy(Checkout.by(ada).item(mug, 1));
    shop.engine.orders().refundGoodwill(refunded.id(), refunded.paymentAmount()).orElseThrow();
    shop.advanceTime(Duration.ofDays(45));

    String anyTime = "&hours=" + valueOf("Any time", shop.page("orders"));
    assertThat(listed("orders?state=PAYMENT_REVERSED" + anyTime)).containsExactly(reversed.id());
    assertThat(listed("orders?state=REFUNDED" + anyTime)).containsExactly(refunded.id());
    assertThat(listed("orders?state=REFUNDED&hours=400000"))
        .as("the longest period")
        .containsExactly(refunded.id());
    assertThat(listed("orders?state=PAYMENT_REVERSED&hours=720")).isEmpty();
  }

  @Test
  void orderStateIsShownAsBadgeExceptInDropDown() throws Exception {
    buy(Checkout.by(ada).item(mug, 1));
    assertThat(shop.page("orders"))
        .contains("<span class=\"badge is-open\">To ship</span>", ">To ship</option>");
  }

  @Test
  void customFilterValuesFromUrlAreShownInForm() throws Exception {
    assertThat(shop.page("orders?hours=48")).contains("value=\"48\" selected=\"\">Last 48 h<");
  }

  @ParameterizedTest
  @CsvSource({"en, Replaced, Cancelled", "ko, 대체됨, 취소됨"})
  void replacedOrderIsCancelledOnlyInTheExport(String language, String replaced, String cancelled)
      throws Exception {
    Orders orders = shop.engine.orders();
    Checkout cart = Checkout.by(ada).item(mug, 1);
    Checkout other = Checkout.by(shop.customer("Bo", 0)).item(mug, 3);
    OrderId old = orders.place(cart).orElseThrow().id();
    buy(cart.replacing(old));
    orders.place(other.replacing(orders.place(other).orElseThrow().id())).orElseThrow();
    orders.cancel(buy(Checkout.by(ada).item(mug, 2)).id()).orElseThrow();
    shop.language = language;

    assertThat(ConsoleFixture.textOf(shop.page("orders")))
        .contains(
            "|Ada|" + replaced + "|1 ×", "|Bo|" + replaced + "|3 ×", "|Ada|" + cancelled + "|2 ×");
    assertThat(shop.text(EntityType.CUSTOMER.url(ada.value())))
        .contains("|" + old + "|" + replaced + "|");
    assertThat(shop.orderPage(old)).contains(">" + replaced + "</span>");
    assertThat(shop.page("orders.csv")).contains(cancelled).doesNotContain(replaced);
  }
}
