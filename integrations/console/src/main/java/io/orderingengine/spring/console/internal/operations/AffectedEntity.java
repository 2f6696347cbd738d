package io.orderingengine.spring.console.internal.operations;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Rejection;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The order, product or other entity that a rejected or failed command refers to. If the command
 * threw an exception, the entity is the command's order or customer. An operator needs a link to
 * that entity, because the customer might already have paid.
 */
public record AffectedEntity(EntityType type, Message title, long id) {
  /** Returns the entities that occur most often in the given commands, most frequent first. */
  public static List<AffectedEntity> mostFrequent(List<EndedCommand> commands, int limit) {
    Map<AffectedEntity, Long> counts =
        commands.stream()
            .flatMap(command -> of(command).stream())
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    return counts.entrySet().stream()
        .sorted(
            Map.Entry.<AffectedEntity, Long>comparingByValue()
                .reversed()
                .thenComparing(each -> each.getKey().id, Comparator.reverseOrder()))
        .limit(limit)
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Optional<AffectedEntity> of(EndedCommand command) {
    return command.rejection() != null
        ? of(command.rejection())
        : Stream.of(Optional.ofNullable(command.orderId()), Optional.ofNullable(command.userId()))
            .flatMap(Optional::stream)
            .flatMap(id -> Stream.ofNullable(withId(id)))
            .findFirst();
  }

  /**
   * Returns the first entity that a rejection refers to. Reads the rejection's record components by
   * reflection. The class of an id, such as {@code OrderId}, determines the entity type.
   */
  static Optional<AffectedEntity> of(Rejection rejection) {
    RecordComponent[] components = rejection.getClass().getRecordComponents();
    return components == null
        ? Optional.empty()
        : Stream.of(components)
            .flatMap(component -> Stream.ofNullable(withId(value(component, rejection))))
            .findFirst();
  }

  private static @Nullable Object value(RecordComponent component, Rejection rejection) {
    try {
      return component.getAccessor().invoke(rejection);
    } catch (ReflectiveOperationException hidden) {
      return null;
    }
  }

  private static @Nullable AffectedEntity withId(@Nullable Object value) {
    if (value instanceof OrderId order) {
      return new AffectedEntity(EntityType.ORDER, Message.ORDER, order.value());
    } else if (value instanceof ProductOptionId option) {
      return new AffectedEntity(EntityType.OPTION, Message.OPTION, option.value());
    } else if (value instanceof ProductId product) {
      return new AffectedEntity(EntityType.PRODUCT, Message.PRODUCT, product.value());
    } else if (value instanceof UserId user) {
      return new AffectedEntity(EntityType.CUSTOMER, Message.CUSTOMER, user.value());
    } else if (value instanceof CouponId coupon) {
      return new AffectedEntity(EntityType.COUPON, Message.COUPON, coupon.value());
    } else if (value instanceof IssuedCouponId issued) {
      return new AffectedEntity(EntityType.ISSUED_COUPON, Message.ISSUED_COUPON, issued.value());
    } else if (value instanceof IssuedCoupon issued) {
      return withId(issued.id());
    }
    return null;
  }

  Html link(PageContext context) {
    return Links.to(type, id, context.translate(title) + " " + id);
  }
}
