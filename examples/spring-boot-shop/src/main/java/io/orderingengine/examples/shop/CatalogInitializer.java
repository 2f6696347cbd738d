package io.orderingengine.examples.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.value.Money;
import jakarta.annotation.PostConstruct;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Creates the shop's products and coupons at startup. Idempotency keys prevent duplicates after a
 * restart.
 */
@Component
final class CatalogInitializer {
  static final Money DELIVERY = cents(4_00);
  private static final String COUPON = "welcome";
  private static final String SCHOOL = "school";

  private final OrderingEngine engine;
  private final Map<ProductOptionId, Long> initialStock = new ConcurrentHashMap<>();
  private volatile @Nullable CouponId couponId;
  private volatile @Nullable ProductOptionId namePlate;

  CatalogInitializer(OrderingEngine engine) {
    this.engine = engine;
  }

  /** Returns the initial stock of each product option. */
  Map<ProductOptionId, Long> initialStock() {
    return initialStock;
  }

  /** Returns the welcome coupon's id, which stays valid if an operator changes its code. */
  CouponId couponId() {
    return Objects.requireNonNull(couponId);
  }

  /** Returns the product option that takes an engraving. */
  ProductOptionId namePlate() {
    return Objects.requireNonNull(namePlate);
  }

  @PostConstruct
  void fill() {
    add(product("Mug").option("red", cents(12_00), 40).option("blue", cents(12_00), 25));
    add(product("Teapot").option("0.8 l", cents(34_00), 12));
    Product notebook =
        add(product("Notebook").option("A5", cents(7_50), 80).option("A4", cents(9_50), 60));
    add(product("Poster").option("50 x 70", cents(18_00), 30));
    add(product("Tote bag").option("canvas", cents(15_00), 50));
    Product pencils = add(product("Pencils").option("set of 6", cents(5_00), 100));
    namePlate = add(product("Name plate").option("oak", cents(10_00), 50)).onlyOption().id();
    NewCoupon coupon = NewCoupon.of(cents(5_00), 100).minimumOrder(cents(10_00));
    couponId = engine.coupons().create(coupon.externalId(COUPON), COUPON).orElseThrow().id();
    NewCoupon school = NewCoupon.percent(20, 100).forProducts(List.of(notebook.id(), pencils.id()));
    engine.coupons().create(school.externalId(SCHOOL), SCHOOL).orElseThrow();
  }

  private static NewProduct product(String name) {
    return NewProduct.of("Acme", name);
  }

  private static Money cents(long cents) {
    return Money.of(cents);
  }

  private Product add(NewProduct product) {
    Product added = engine.catalog().add(product, "opening-" + product.name()).orElseThrow();
    product
        .options()
        .forEach(option -> initialStock.put(added.option(option.value()).id(), option.stock()));
    return added;
  }
}
