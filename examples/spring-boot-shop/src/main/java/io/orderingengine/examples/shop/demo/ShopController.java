package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.examples.shop.storefront.PreOrders;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for the storefront data that all customers share. */
@RestController
@RequestMapping("/api/shop")
final class ShopController {
  private static final PageRequest ALL = PageRequest.oldestFirst(100);
  private static final int MAX_SHOPPERS = 10_000;

  private final OrderingEngine engine;
  private final CatalogInitializer shelves;
  private final DataPlatformEventHandler platform;
  private final ShopperSimulator simulator;
  private final PreOrders preOrders;

  ShopController(
      OrderingEngine engine,
      CatalogInitializer shelves,
      DataPlatformEventHandler platform,
      ShopperSimulator simulator,
      PreOrders preOrders) {
    this.preOrders = preOrders;
    this.engine = engine;
    this.shelves = shelves;
    this.platform = platform;
    this.simulator = simulator;
  }

  /**
   * The current state of the storefront.
   *
   * @param shelves the initial stock of each product option
   * @param unlimited the product options whose stock is unlimited
   * @param later the product options that ship later
   * @param delivery the delivery fee per order
   * @param top the best sellers of the last three days
   * @param sent the number of orders that the data platform has received
   */
  record Storefront(
      List<Product> products,
      Map<ProductOptionId, Long> shelves,
      List<ProductOptionId> unlimited,
      Set<ProductOptionId> later,
      Money delivery,
      Coupon coupon,
      List<BestSeller> top,
      long sent) {}

  @GetMapping
  Storefront storefront() {
    List<Product> products = engine.catalog().page(ALL).items();
    return new Storefront(
        products,
        shelves.initialStock(),
        unlimited(products),
        preOrders.among(
            products.stream()
                .flatMap(each -> each.options().stream())
                .limit(PageRequest.MAX_SIZE)
                .toList()),
        CatalogInitializer.DELIVERY,
        engine.coupons().find(shelves.couponId()).orElseThrow(),
        engine.catalog().bestSellers(Duration.ofDays(3), 5),
        platform.orders());
  }

  private static List<ProductOptionId> unlimited(List<Product> products) {
    return products.stream()
        .flatMap(product -> product.options().stream())
        .filter(option -> NewProductOption.isUnlimited(option.stock()))
        .map(ProductOption::id)
        .toList();
  }

  @PostMapping("/crowd")
  void startShoppers(@RequestParam int shoppers) {
    if (shoppers > MAX_SHOPPERS) {
      throw new InvalidArgumentException("shoppers", shoppers, "must be at most " + MAX_SHOPPERS);
    }
    simulator.startShoppers(shoppers);
  }
}
