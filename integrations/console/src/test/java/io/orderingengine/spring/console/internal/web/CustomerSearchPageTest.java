package io.orderingengine.spring.console.internal.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the search for customers by name or email address. */
class CustomerSearchPageTest {
  private final ConsoleFixture shop = new ConsoleFixture();

  @Test
  void customerIsFoundByPartOfNameOrEmail() throws Exception {
    NewUser ada = NewUser.named("Ada <b>Lovelace</b>").email("ada@example.com");
    UserId id = shop.engine.users().register(ada).orElseThrow().id();
    shop.customer("김러브레이스", 0);
    assertThat(shop.page("find?q=LOVE")).contains("<h2>Customer</h2>", "<dd>" + id + "</dd>");
    assertThat(shop.page("find?q=ada%40ex")).contains("<h2>Customer</h2>");
    assertThat(shop.page("find?q=%EB%9F%AC%EB%B8%8C")).contains("<h2>Customer</h2>", "김러브레이스");
    shop.customer("Ada King", 0);
    String several = shop.page("find?q=ada");
    assertThat(several).contains("<h2>Customers</h2>").doesNotContain("Only the newest", "<b>L");
    assertThat(ConsoleFixture.textOf(several))
        .containsSubsequence("|Ada King|", "|Ada <b>Lovelace</b>|");
    assertThat(shop.page(ConsoleFixture.linkOf(several, "Ada King"))).contains("<h2>Customer</h2>");
  }

  @Test
  void onlyNewestTwentyMatchesAreShown() throws Exception {
    for (int i = 0; i < 21; i++) {
      shop.customer("Ada " + i, 0);
    }
    assertThat(shop.text("find?q=ada")).contains("|Ada 20|", "|Ada 1|", "|More|");
    assertThat(shop.text("find?q=ada")).doesNotContain("|Ada 0|");
  }

  @Test
  void nameSearchIsOfferedWhenQueryMatchesExternalId() throws Exception {
    shop.engine.users().register(NewUser.named("Bob").externalId("a&b")).orElseThrow();
    shop.customer("a&b", 7_531);
    String byId = shop.page("find?q=a%26b");
    assertThat(byId).contains(">Bob<").doesNotContain("7,531");
    assertThat(shop.page(ConsoleFixture.linkOf(byId, "Search names"))).contains("7,531");
  }

  @Test
  void hintIsShownWhenSearchFindsNothing() throws Exception {
    for (String nothing : new String[] {"", "?q=", "?q=nobody", "?q=%25", "?q=%00", "?q=17"}) {
      assertThat(shop.text("find" + nothing))
          .as(nothing)
          .contains("part of the name of a customer");
    }
  }

  @Test
  void productPageShowsPurchaseLimits() throws Exception {
    Product console =
        shop.engine
            .catalog()
            .add(
                NewProduct.of("Acme", "Console")
                    .option("black", Money.of(5), 9)
                    .option("white", Money.of(5), 9))
            .orElseThrow();
    List<ProductOptionId> both = console.options().stream().map(ProductOption::id).toList();
    shop.engine.catalog().limitPerCustomer(both, 3).orElseThrow();
    assertThat(shop.page("find?q=" + console.id()))
        .contains("data-label=\"Limit per customer\"")
        .contains("3 together with " + both.get(0));
  }

  @Test
  void exactAddressIsFoundAmongNewerOnesThatContainIt() {
    shop.engine.users().register(NewUser.named("Ann").email("ann@example.org")).orElseThrow();
    for (int i = 0; i < 60; i++) {
      shop.advanceTime(Duration.ofSeconds(1));
      shop.engine
          .users()
          .register(NewUser.named("Joann").email(i + "joann@example.org"))
          .orElseThrow();
    }

    assertThat(ConsoleFixture.textOf(shop.page("find?q=Ann@example.org")))
        .contains("|ann@example.org|")
        .doesNotContain("joann");
  }

  @Test
  void orderAndExportHaveTheEscapedEmailAddress() throws Exception {
    NewUser user = NewUser.named("Ada").email("=ada+lp?cc=x@example.org");
    UserId customer = shop.engine.users().register(user).orElseThrow().id();
    Order order = shop.payByCard(Checkout.by(customer).item(shop.mug(5), 1), "card");

    assertThat(shop.orderPage(order.id()))
        .contains("href=\"mailto:%3Dada%2Blp%3Fcc%3Dx@example.org\"");
    assertThat(shop.page("orders.csv"))
        .contains(",\"Email\"\r\n")
        .endsWith(",\"'=ada+lp?cc=x@example.org\"\r\n");
  }
}
