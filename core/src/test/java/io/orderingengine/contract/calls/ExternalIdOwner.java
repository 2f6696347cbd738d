package io.orderingengine.contract.calls;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Optional;

/** The entities whose external id can change, with the same calls for each. */
public enum ExternalIdOwner {
  PRODUCT,
  OPTION,
  COUPON;

  /** Adds an entity, and returns its id. The external id may be null. */
  public Outcome<Long> add(OrderingEngine engine, String externalId) {
    NewProduct product = NewProduct.named("Mug", Money.of(10), 5);
    NewProductOption option = NewProductOption.of("red", Money.of(10), 5);
    NewCoupon coupon = NewCoupon.of(Money.of(1), 5);
    if (externalId != null) {
      product = product.externalId(externalId);
      option = option.externalId(externalId);
      coupon = coupon.externalId(externalId);
    }
    return switch (this) {
      case PRODUCT -> engine.catalog().add(product).map(added -> added.id().value());
      case OPTION ->
          engine
              .catalog()
              .add(NewProduct.of("Acme", "Mug").option(option))
              .map(added -> added.onlyOption().id().value());
      case COUPON -> engine.coupons().create(coupon).map(added -> added.id().value());
    };
  }

  /** Changes the external id, and returns the external id of the call's result. */
  public Outcome<Optional<String>> change(OrderingEngine engine, long id, String next) {
    return switch (this) {
      case PRODUCT ->
          engine
              .catalog()
              .changeExternalId(ProductId.of(id), next)
              .map(changed -> Optional.ofNullable(changed.externalId()));
      case OPTION ->
          engine
              .catalog()
              .changeOptionExternalId(ProductOptionId.of(id), next)
              .map(changed -> Optional.ofNullable(changed.externalId()));
      case COUPON ->
          engine
              .coupons()
              .changeExternalId(CouponId.of(id), next)
              .map(changed -> Optional.ofNullable(changed.externalId()));
    };
  }

  public Optional<Long> find(OrderingEngine engine, String externalId) {
    return switch (this) {
      case PRODUCT -> engine.catalog().findByExternalId(externalId).map(it -> it.id().value());
      case OPTION -> engine.catalog().findOptionByExternalId(externalId).map(it -> it.id().value());
      case COUPON -> engine.coupons().findByExternalId(externalId).map(it -> it.id().value());
    };
  }
}
