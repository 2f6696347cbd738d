package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CatalogActionsTest {
  private final OrderingStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final UserId ada = shop.customer("Ada", 1_000_000);
  private final ProductOptionId mug = shop.mug(3_800);

  private ProductOption option() {
    return shop.engine.catalog().findOption(mug).orElseThrow();
  }

  private String form(String link) throws Exception {
    return shop.page(linkOf(shop.page("find?of=option&q=" + mug), link));
  }

  @Test
  void priceChangeRequiresConfirmingOldAndNewPrice() throws Exception {
    String review = shop.submitForm(form("Change price"), "price", "1,200");
    assertThat(textOf(review)).contains("From $38.00 to $1,200.00");
    String corrected = shop.submitForm(review, "price", "$12");
    assertThat(textOf(corrected)).contains("From $38.00 to $12.00");
    assertThat(option().price()).isEqualTo(Money.of(3_800));

    assertThat(textOf(shop.submitForm(corrected))).contains("The change was saved.", "$12.00");
    assertThat(option().price()).isEqualTo(Money.of(1_200));
    assertThat(shop.text("actions")).contains("|staff|Change price|Mug|From $38.00 to $12.00|");
  }

  @Test
  void ambiguousPriceIsRejectedAndKeptInForm() throws Exception {
    String page = shop.submitForm(form("Change price"), "price", "1.200");
    assertThat(textOf(page)).contains("Nothing was changed", "ambiguous");
    assertThat(page).contains("value=\"1.200\"");
    assertThat(option().price()).isEqualTo(Money.of(3_800));
  }

  @Test
  void concurrentPriceChangeIsNotOverwritten() throws Exception {
    String review = shop.submitForm(form("Change price"), "price", "12");
    shop.engine.catalog().changePrice(mug, Money.of(4_000)).orElseThrow();
    assertThat(textOf(shop.submitForm(review))).contains("out of date", "From $40.00 to $12.00");
    assertThat(option().price()).isEqualTo(Money.of(4_000));
  }

  @Test
  void stockFormIsStaleAfterCorrectionByAnotherOperator() throws Exception {
    shop.engine.catalog().adjustStock(mug, -990).orElseThrow();
    String first = form("Change stock");
    String second = form("Change stock");
    shop.user = "olga";

    assertThat(textOf(shop.submitForm(first, "onHand", "50")))
        .contains("saved", "|40|olga (console)|");
    assertThat(textOf(ConsoleFixture.inDollars(store).submitForm(second, "onHand", "50")))
        .contains("out of date", "|On hand|50|");
    assertThat(option().stock()).isEqualTo(50);
  }

  @Test
  void stockCorrectionMustBeConfirmedAgainAfterConcurrentSale() throws Exception {
    String form = form("Change stock");
    shop.engine.orders().checkout(Checkout.by(ada).item(mug, 1)).orElseThrow();

    String again = shop.submitForm(form, "stock", "0");
    assertThat(textOf(again)).contains("out of date", "|Available|999|");
    shop.submitForm(again);
    assertThat(option().stock()).isZero();
  }

  @Test
  void resubmittedFormIsRejectedEvenIfStockIsBackAtOldValue() throws Exception {
    String form = form("Change stock");
    shop.advanceTime(Duration.ofSeconds(1));
    shop.submitForm(form, "stock", "1005");
    shop.engine.orders().checkout(Checkout.by(ada).item(mug, 5)).orElseThrow();

    assertThat(textOf(ConsoleFixture.inDollars(store).submitForm(form, "stock", "1005")))
        .contains("out of date");
    shop.submitForm(form, "stock", "7", "seen", "1000"); // a script sends only the old stock
    assertThat(option().stock()).isEqualTo(7);
  }

  @Test
  void invalidStockIsNotReportedAsDatabaseError() throws Exception {
    for (String stock : List.of("-1", "1.5", "", "9".repeat(18))) {
      assertThat(textOf(shop.submitForm(form("Change stock"), "onHand", stock)))
          .contains("Nothing was changed")
          .doesNotContainIgnoringCase("database");
    }
    shop.submitForm(form("Change stock"), "onHand", "１,２００");
    assertThat(option().stock()).isEqualTo(1_200);
  }

  @Test
  void optionCanBeTakenOffSaleAndPutBack() throws Exception {
    String form = form("Take off sale");
    assertThat(form)
        .containsPattern("<button class=\"primary destructive\"[^>]*>Take off sale</button>");
    shop.submitForm(form);
    assertThat(option().forSale()).isFalse();
    shop.submitForm(form("Put on sale"));
    assertThat(option().forSale()).isTrue();
  }

  @Test
  void stoppedCouponCanNoLongerBeIssued() throws Exception {
    CouponId staff =
        shop.engine
            .coupons()
            .create(NewCoupon.of(Money.of(1), 9).named("Staff"))
            .orElseThrow()
            .id();
    shop.performAction(linkOf(shop.page("find?q=Staff"), "Stop coupon"));
    assertThat(shop.engine.coupons().issue(staff, ada).rejection())
        .containsInstanceOf(CouponNotOpen.class);
  }

  @Test
  void scriptCanChangePriceInOneRequest() throws Exception {
    var request =
        post("/ordering-engine/act")
            .param("do", "price")
            .param("id", "" + mug)
            .param("price", "42.00");
    assertThat(shop.send(request).getStatus()).isEqualTo(303);
    assertThat(option().price()).isEqualTo(Money.of(4_200));
  }
}
