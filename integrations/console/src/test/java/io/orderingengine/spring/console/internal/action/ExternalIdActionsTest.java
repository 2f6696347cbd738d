package io.orderingengine.spring.console.internal.action;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;

final class ExternalIdActionsTest {
  private final OrderingStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final ProductOptionId mug = shop.mug(3_800);

  private String review(String page, String link, String externalId) throws Exception {
    return shop.submitForm(shop.page(linkOf(shop.page(page), link)), "externalId", externalId);
  }

  private String review(ProductOptionId option, String sku) throws Exception {
    return review("find?of=option&q=" + option, "Change SKU", sku);
  }

  private String sku() {
    return shop.engine.catalog().findOption(mug).orElseThrow().externalId();
  }

  @Test
  void skuIsChangedAfterReviewAndLogged() throws Exception {
    String review = review(mug, " MUG-1 ");
    assertThat(textOf(review)).contains("From (none) to “MUG-1”");
    assertThat(sku()).isNull();

    assertThat(textOf(shop.submitForm(review))).contains("The change was saved.");
    assertThat(sku()).isEqualTo("MUG-1");
    assertThat(shop.text("actions")).contains("|Change SKU|Mug|From (none) to “MUG-1”|");
    assertThat(review(mug, "\"><script>x")).doesNotContain("<script>x");
  }

  @Test
  void takenSkuNamesItsHolderAndCanBeClearedThere() throws Exception {
    ProductOptionId holder = shop.mug(100);
    shop.engine.catalog().changeOptionExternalId(holder, "MUG").orElseThrow();
    String refused = shop.submitForm(review(mug, "MUG"));
    assertThat(textOf(refused)).contains("already belongs to ID " + holder);

    shop.submitForm(review(holder, ""));
    shop.submitForm(refused);
    assertThat(sku()).isEqualTo("MUG");
  }

  @Test
  void changeSinceTheFormWasShownIsNotOverwritten() throws Exception {
    String review = review(mug, "MUG");
    shop.engine.catalog().changeOptionExternalId(mug, "@erp").orElseThrow();
    assertThat(textOf(shop.submitForm(review))).contains("out of date");
    assertThat(sku()).isEqualTo("@erp");
  }

  @Test
  void productAndCouponOfferTheChange() throws Exception {
    CouponId coupon = shop.engine.coupons().create(NewCoupon.of(Money.of(1), 1)).orElseThrow().id();
    shop.submitForm(review("find?of=coupon&q=" + coupon, "Change external ID", "SALE"));
    shop.submitForm(
        review(linkOf(shop.page("find?of=option&q=" + mug), "Mug"), "Change external ID", "mugs"));
    assertThat(shop.engine.coupons().findByExternalId("SALE")).isPresent();
    assertThat(shop.engine.catalog().findByExternalId("mugs")).isPresent();
  }
}
