package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import jakarta.annotation.PostConstruct;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Creates the shop's products and coupons at startup. Idempotency keys prevent duplicates after a
 * restart.
 */
@Component
final class CatalogInitializer {
  static final Money DELIVERY = Money.of(4_00);
  private static final String COUPON = "welcome";
  private static final String SCHOOL = "school";

  private final OrderingEngine engine;
  private final Map<ProductOptionId, Long> initialStock = new ConcurrentHashMap<>();
  private volatile @Nullable CouponId couponId;
  private volatile @Nullable ProductOptionId namePlate;
  private volatile List<ProductOptionId> schoolSupplies = List.of();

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

  /** Returns the product options that have the reduced tax rate. */
  List<ProductOptionId> schoolSupplies() {
    return schoolSupplies;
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
    schoolSupplies =
        Stream.concat(notebook.options().stream(), pencils.options().stream())
            .map(ProductOption::id)
            .toList();
    namePlate = add(product("Name plate").option("oak", cents(10_00), 50)).onlyOption().id();
    addClothes();
    addPreOrder();

    NewCoupon coupon = NewCoupon.of(cents(5_00), 100).minimumOrder(cents(10_00));
    couponId = create(coupon, 2, COUPON);
    NewCoupon school = NewCoupon.percent(20, 100).forProducts(List.of(notebook.id(), pencils.id()));
    create(school, 1, SCHOOL);
  }

  /**
   * Creates a code in lower case, as existing databases have it, and changes it to upper case. If
   * such a database has the code without a level, it keeps that one.
   */
  private CouponId create(NewCoupon coupon, int level, String code) {
    NewCoupon named = coupon.externalId(code);
    Outcome<Coupon> stackable = engine.coupons().create(named.stackLevel(level), code);
    CouponId id =
        (stackable.isAccepted() ? stackable : engine.coupons().create(named, code))
            .orElseThrow()
            .id();
    if (code.equals(engine.coupons().find(id).orElseThrow().externalId())) {
      // A rejection means that an operator has given this code to another coupon.
      var unused = engine.coupons().changeExternalId(id, code.toUpperCase(Locale.ROOT));
    }
    return id;
  }

  /** Adds a pre-order. The idempotency key keeps a restart from announcing the units again. */
  private void addPreOrder() {
    ProductOptionId poster =
        add(product("Signed poster").option("50 x 70", cents(40_00), 0)).onlyOption().id();
    engine.catalog().adjustIncoming(poster, 25, "opening-pre-order").orElseThrow();
    initialStock.put(poster, 25L);
  }

  private void addClothes() {
    addInSizes("Harbor T-shirt", 24_00, "S", "M", "L", "XL");
    addInSizes("Summit T-shirt", 26_00, "S", "M", "L", "XL");
    addInSizes("Pocket T-shirt", 22_00, "S", "M", "L", "XL");
    addInSizes("Everyday hoodie", 54_00, "S", "M", "L", "XL");
    addInSizes("Zip hoodie", 62_00, "S", "M", "L", "XL");
    addInSizes("Wool socks", 14_00, "S", "M", "L");
    addInSizes("Trail socks", 11_00, "S", "M", "L");
    addInSizes("Field cap", 21_00, "M", "L");
    addInSizes("Knit beanie", 19_00, "M", "L");
    addInSizes("Kitchen apron", 32_00, "M", "L");
    addInSizes("Canvas bag", 28_00, "M", "L");
  }

  private void addInSizes(String name, long price, String... sizes) {
    NewProduct product = product(name);
    for (String size : sizes) {
      product = product.option(size, cents(price), size.equals("XL") ? 3 : 30);
    }
    add(product);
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
    addMissingSkus(engine.catalog().find(added.id()).orElseThrow());
    return added;
  }

  /** Sets SKUs such as {@code MUG-RED}, also in a database whose products have none. */
  private void addMissingSkus(Product product) {
    for (ProductOption option : product.options()) {
      if (option.externalId() == null) {
        String sku = (product.name() + " " + option.value()).toUpperCase(Locale.ROOT);
        // A rejection means that an operator has given this SKU to another option.
        var unused = engine.catalog().changeOptionExternalId(option.id(), sku.replace(' ', '-'));
      }
    }
  }
}
