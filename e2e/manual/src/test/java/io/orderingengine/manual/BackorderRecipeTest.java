package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the recipe for backorders through the arrival and a shelf count. */
@ExtendWith(OrderingEngineExtension.class)
final class BackorderRecipeTest {

  private final TestShop shop;
  private final Catalog catalog;
  private final ProductOptionId mug;

  BackorderRecipeTest(TestShop shop) {
    this.shop = shop;
    catalog = shop.engine().catalog();
    mug = shop.product("Mug", 1_000, 0).id();
    announce(mug, 10, "po-1");
  }

  // tag::backorders[]
  /** Puts a supplier's announced units on sale. Their arrival needs no call. */
  void announce(ProductOptionId optionId, long units, String purchaseOrder) {
    catalog.adjustStock(optionId, units, purchaseOrder + "/" + optionId).orElseThrow();
  }

  /** Enters a shelf count, including the announced units that have not arrived yet. */
  StockLevel count(ProductOptionId optionId, long onShelf, long stillAnnounced) {
    return catalog.setStockOnHand(optionId, onShelf + stillAnnounced).orElseThrow();
  }

  // end::backorders[]

  private List<Order> sell(int buyers) {
    return shop.race(buyers)
        .run(buyer -> shop.engine().orders().checkout(Checkout.by(buyer.id()).item(mug, 1)))
        .values(Order.class);
  }

  @Test
  void bookingTheArrivalAgainSellsEveryUnitTwice() {
    assertThat(sell(12)).hasSize(10);
    catalog.adjustStock(mug, 10, "arrival").orElseThrow();
    assertThat(sell(12)).hasSize(10);
  }

  @Test
  void countWithoutTheAnnouncedUnitsReportsAShortage() {
    assertThat(sell(4)).hasSize(4);
    assertThat(count(mug, 0, 0).shortage()).isEqualTo(4);
  }

  @Test
  void announcedUnitsAreSoldOnce() {
    announce(mug, 10, "po-1");
    List<Order> waiting = sell(4);
    assertThat(count(mug, 0, 10).available()).isEqualTo(6);

    // Seven units arrive, and four of them leave.
    waiting.forEach(order -> shop.engine().orders().ship(order.id()).orElseThrow());
    assertThat(count(mug, 3, 3).available()).isEqualTo(6);
    List<Order> later = sell(12);
    assertThat(later).hasSize(6);

    // The last three arrive.
    assertThat(count(mug, 6, 0).shortage()).isZero();
    later.forEach(order -> shop.engine().orders().ship(order.id()).orElseThrow());
    assertThat(catalog.stockLevel(mug).orElseThrow().onHand()).isZero();
    assertThat(sell(1)).isEmpty();
  }

  @Test
  void shortDeliveryBecomesAShortage() {
    List<Order> waiting = sell(10);
    assertThat(count(mug, 9, 0).shortage()).isOne();
    shop.engine().orders().cancel(waiting.get(0).id()).orElseThrow();
    assertThat(catalog.stockLevel(mug).orElseThrow().shortage()).isZero();
    assertThat(sell(1)).isEmpty();
  }
}
