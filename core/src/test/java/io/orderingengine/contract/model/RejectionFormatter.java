package io.orderingengine.contract.model;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.model.drivers.EntityNumbers;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Rejection;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * Formats the engine's rejections in the model's text format: the code, followed by the fields. Ids
 * are replaced with the model's entity numbers.
 */
public final class RejectionFormatter {
  private final EntityNumbers numbers;

  public RejectionFormatter(EntityNumbers numbers) {
    this.numbers = numbers;
  }

  /**
   * Formats a rejection. Omits the id in {@link ExternalIdTaken}, because the id is a plain {@code
   * long} that could belong to any entity type.
   */
  public String text(Rejection reason) {
    if (reason instanceof ExternalIdTaken taken) {
      return ResultFormat.rejection(reason.code(), taken.externalId());
    }
    if (reason instanceof AmountOutOfRange range
        && range.field().equals(ResultFormat.ORDER_MONEY)) {
      return ResultFormat.rejection(
          reason.code(), range.field()); // omits the amount, because it is always the maximum
    }
    if (reason instanceof ConflictingPaymentEvent conflict) {
      PaymentEvent event = conflict.event();
      return ResultFormat.rejection(
          reason.code(), event.type(), event.id(), event.amount(), conflict.recordedAmount());
    }
    Object[] facts =
        Arrays.stream(reason.getClass().getRecordComponents())
            .map(component -> fact(component, reason))
            .toArray();
    return ResultFormat.rejection(reason.code(), facts);
  }

  private Object fact(RecordComponent component, Rejection reason) {
    try {
      Object fact = component.getAccessor().invoke(reason);
      return component.getName().equals("shippedAt") && fact instanceof Instant time
          ? SequenceDrift.remove(time)
          : withEntityNumber(fact);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private Object withEntityNumber(Object fact) {
    if (fact instanceof List<?> all) {
      return all.stream().map(this::withEntityNumber).toList();
    } else if (fact instanceof UserId id) {
      return numbers.number(Kind.USER, id.value());
    } else if (fact instanceof ProductId id) {
      return numbers.number(Kind.PRODUCT, id.value());
    } else if (fact instanceof ProductOptionId id) {
      return numbers.number(Kind.OPTION, id.value());
    } else if (fact instanceof CouponId id) {
      return numbers.number(Kind.COUPON, id.value());
    } else if (fact instanceof IssuedCouponId id) {
      return numbers.number(Kind.ISSUED, id.value());
    } else if (fact instanceof IssuedCoupon held) {
      return numbers.number(Kind.ISSUED, held.id().value());
    } else if (fact instanceof OrderId id) {
      return numbers.number(Kind.ORDER, id.value());
    }
    return fact;
  }
}
