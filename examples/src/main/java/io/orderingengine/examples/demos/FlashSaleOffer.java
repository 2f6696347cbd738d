package io.orderingengine.examples.demos;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.value.Money;

/** The ids of the product options and the coupon that a flash sale offers. */
record FlashSaleOffer(
    ProductOptionId console, ProductOptionId controller, ProductOptionId headset, CouponId coupon) {
  static final String PRODUCT = "console";
  static final String COUPON = "launch day";

  static FlashSaleOffer open(OrderingEngine engine, FlashSale sale) {
    int accessories = Math.max(1, sale.stock() / 5);
    NewProduct consoles =
        NewProduct.of("Acme", "Console")
            .externalId(PRODUCT)
            .option("console", Money.of(400_00), sale.stock())
            .option("controller", Money.of(50_00), accessories)
            .option("headset", Money.of(90_00), accessories);
    NewCoupon coupon = NewCoupon.of(Money.of(20_00), sale.coupons()).externalId(COUPON);
    Product product = engine.catalog().add(consoles).orElseThrow();
    return new FlashSaleOffer(
        product.option("console").id(),
        product.option("controller").id(),
        product.option("headset").id(),
        engine.coupons().create(coupon).orElseThrow().id());
  }
}
