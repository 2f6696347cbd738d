package io.orderingengine.spring;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import jakarta.persistence.AttributeConverter;
import org.jspecify.annotations.Nullable;

/**
 * JPA converters that store the engine's ids and money in {@code BIGINT} columns. Without a
 * converter, Hibernate stores these types as serialized bytes. Thread-safe.
 *
 * <p>Name a converter in the field's {@code @Convert}. None applies automatically, because it could
 * not read an existing binary column, and would conflict with the application's own converter. See
 * docs/integrations/jpa.md#ids-and-money-in-entities.
 */
public final class JpaConverters {
  private JpaConverters() {}

  /** Stores {@link UserId} as a number. */
  public static final class UserIdConverter implements AttributeConverter<UserId, Long> {
    @Override
    public @Nullable Long convertToDatabaseColumn(@Nullable UserId id) {
      return id == null ? null : id.value();
    }

    @Override
    public @Nullable UserId convertToEntityAttribute(@Nullable Long column) {
      return column == null ? null : UserId.of(column);
    }
  }

  /** Stores {@link ProductId} as a number. */
  public static final class ProductIdConverter implements AttributeConverter<ProductId, Long> {
    @Override
    public @Nullable Long convertToDatabaseColumn(@Nullable ProductId id) {
      return id == null ? null : id.value();
    }

    @Override
    public @Nullable ProductId convertToEntityAttribute(@Nullable Long column) {
      return column == null ? null : ProductId.of(column);
    }
  }

  /** Stores {@link ProductOptionId} as a number. */
  public static final class ProductOptionIdConverter
      implements AttributeConverter<ProductOptionId, Long> {
    @Override
    public @Nullable Long convertToDatabaseColumn(@Nullable ProductOptionId id) {
      return id == null ? null : id.value();
    }

    @Override
    public @Nullable ProductOptionId convertToEntityAttribute(@Nullable Long column) {
      return column == null ? null : ProductOptionId.of(column);
    }
  }

  /** Stores {@link CouponId} as a number. */
  public static final class CouponIdConverter implements AttributeConverter<CouponId, Long> {
    @Override
    public @Nullable Long convertToDatabaseColumn(@Nullable CouponId id) {
      return id == null ? null : id.value();
    }

    @Override
    public @Nullable CouponId convertToEntityAttribute(@Nullable Long column) {
      return column == null ? null : CouponId.of(column);
    }
  }

  /** Stores {@link IssuedCouponId} as a number. */
  public static final class IssuedCouponIdConverter
      implements AttributeConverter<IssuedCouponId, Long> {
    @Override
    public @Nullable Long convertToDatabaseColumn(@Nullable IssuedCouponId id) {
      return id == null ? null : id.value();
    }

    @Override
    public @Nullable IssuedCouponId convertToEntityAttribute(@Nullable Long column) {
      return column == null ? null : IssuedCouponId.of(column);
    }
  }

  /** Stores {@link OrderId} as a number. */
  public static final class OrderIdConverter implements AttributeConverter<OrderId, Long> {
    @Override
    public @Nullable Long convertToDatabaseColumn(@Nullable OrderId id) {
      return id == null ? null : id.value();
    }

    @Override
    public @Nullable OrderId convertToEntityAttribute(@Nullable Long column) {
      return column == null ? null : OrderId.of(column);
    }
  }

  /** Stores {@link Money} as minor units. */
  public static final class MoneyConverter implements AttributeConverter<Money, Long> {
    @Override
    public @Nullable Long convertToDatabaseColumn(@Nullable Money money) {
      return money == null ? null : money.amount();
    }

    @Override
    public @Nullable Money convertToEntityAttribute(@Nullable Long column) {
      return column == null ? null : Money.of(column);
    }
  }
}
