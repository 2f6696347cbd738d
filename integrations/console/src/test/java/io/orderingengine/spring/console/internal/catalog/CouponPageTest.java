package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests a coupon's page, with its products and the action Stop issuing. */
final class CouponPageTest {
  private static final NewCoupon SPRING = NewCoupon.percent(10, 9).named("Spring");
  private static final Pattern PRODUCT_LINK = Pattern.compile(">(Shoe \\d+)</a>");

  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = new ConsoleFixture(store);
  private final Coupons coupons = shop.engine.coupons();

  private String create(NewCoupon coupon) {
    return address(coupons.create(coupon).orElseThrow().id());
  }

  private static String address(CouponId coupon) {
    return "find?of=coupon&q=" + coupon;
  }

  private ProductId product(String name) {
    return shop.engine.catalog().add(NewProduct.named(name, Money.of(100), 1)).orElseThrow().id();
  }

  @Test
  void stopIssuingKeepsHeldCouponsUsable() throws Exception {
    CouponId spring = coupons.create(SPRING).orElseThrow().id();
    UserId ada = shop.customer("Ada", 1_000);
    IssuedCoupon held = coupons.issue(spring, ada).orElseThrow();

    String form = shop.page(linkOf(shop.page(address(spring)), "Stop issuing"));
    assertThat(textOf(form)).contains("already hold stay usable", "cannot be undone");
    assertThat(textOf(shop.submitForm(form))).contains("The coupon is no longer issued.");

    assertThat(coupons.issue(spring, shop.customer("Bob", 0)).rejection())
        .containsInstanceOf(CouponNotOpen.class);
    Checkout cart = Checkout.by(ada).item(shop.mug(1_000), 1).coupon(held.id());
    assertThat(shop.engine.orders().checkout(cart).orElseThrow().discountAmount())
        .isEqualTo(Money.of(100));
    assertThat(shop.text("actions")).contains("|Stop issuing|Spring|");
    assertThat(textOf(new ConsoleFixture(store).submitForm(form))).contains("changed nothing");
  }

  @Test
  void stoppedIssuingIsShownAndNotOfferedAgain() throws Exception {
    CouponId spring = coupons.create(SPRING).orElseThrow().id();
    coupons.stopIssuing(spring).orElseThrow();

    assertThat(shop.page(address(spring)))
        .contains("Issuing stopped", "do=stop-coupon")
        .doesNotContain("do=stop-issuing", "1970-", "<dt>Remaining</dt>");
    assertThat(shop.page("coupons")).contains("Issuing stopped").doesNotContain("1970-");
    assertThat(shop.text("act?do=stop-issuing&id=" + spring))
        .contains("no longer issued")
        .doesNotContain("cannot be undone");
    shop.language = "ko";
    assertThat(shop.text(address(spring))).contains("|발급 중단됨|", "|적용 대상|모든 상품|");
  }

  @Test
  void endedCouponOffersNeitherStop() throws Exception {
    CouponId spring = coupons.create(SPRING).orElseThrow().id();
    coupons.stop(spring).orElseThrow();
    assertThat(shop.page(address(spring))).contains("Ended").doesNotContain("do=stop-");
  }

  @Test
  void stopIssuingCanBeHidden() throws Exception {
    CouponId spring = coupons.create(SPRING).orElseThrow().id();
    ConsoleFixture limited =
        ConsoleFixture.withRules(
            store, new ActionRules(Money.ZERO, null, Set.of("stop-issuing"), List.of()));
    String form = shop.page("act?do=stop-issuing&id=" + spring);

    assertThat(limited.page(address(spring)))
        .contains("do=stop-coupon")
        .doesNotContain("do=stop-issuing");
    assertThat(limited.send(ConsoleFixture.form(form)).getStatus()).isEqualTo(400);
    assertThat(coupons.find(spring).orElseThrow().hasStoppedIssuing()).isFalse();
  }

  @Test
  void pageTellsListedProductsFromExcludedProducts() throws Exception {
    List<ProductId> boots = List.of(product("Boots"));
    product("Socks");

    String only = shop.page(create(SPRING.forProducts(boots)));
    assertThat(textOf(only))
        .contains("|Only the listed products (1)|", "|Discounted products|")
        .doesNotContain("Socks");
    assertThat(linkOf(only, "Boots")).isEqualTo("find?of=product&q=" + boots.get(0));
    assertThat(shop.text(create(SPRING.exceptProducts(boots))))
        .contains("|All except the listed products (1)|", "|Excluded products|", "|Boots|");
    assertThat(shop.text(create(SPRING))).contains("|All products|").doesNotContain("Boots");
  }

  @Test
  void longestListIsPagedByName() throws Exception {
    List<String> names =
        IntStream.range(0, CouponProducts.MAX_IDS).mapToObj(i -> "Shoe " + (9_999 - i)).toList();
    String first = create(SPRING.forProducts(names.stream().map(this::product).toList()));

    List<String> shown = new ArrayList<>();
    String page = "";
    for (int i = 0; i < 10; i++) {
      page = shop.page(i == 0 ? first : linkOf(page, "More"));
      PRODUCT_LINK.matcher(page).results().forEach(link -> shown.add(link.group(1)));
    }
    assertThat(shown).isEqualTo(names.stream().sorted().toList());
    assertThat(page).contains("(1,000)").doesNotContain(">More</a>");
    assertThat(shop.text(first + "&products=99999999999")).contains("Shoe 9999");
    assertThat(shop.text(first + "&products=x")).contains("Shoe 9000");
  }
}
