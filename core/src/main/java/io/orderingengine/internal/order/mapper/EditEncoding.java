package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.NullableAmounts.nullIfZero;
import static io.orderingengine.internal.order.mapper.NullableAmounts.zeroIfNull;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.order.model.EditPlan;
import io.orderingengine.internal.order.model.Editing;
import io.orderingengine.internal.order.model.Line;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Edit;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.spi.OrderEditRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderItemTaxRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of an edit. Its added items are items of the order from the start, so that they
 * are reserved like any other. Each has its tax and a row with its rate.
 */
final class EditEncoding {
  private EditEncoding() {}

  /** Returns the row of a new edit, as it is while pending. */
  static OrderEditRow row(
      OrderFacts order, Editing.Result edit, @Nullable TaxBreakdown tax, Instant now) {
    EditPlan plan = edit.plan();
    String removals =
        plan.removals().stream()
            .map(item -> item.optionId().value() + ":" + item.quantity())
            .collect(Collectors.joining(","));
    return new OrderEditRow(
        plan.id(),
        order.id().value(),
        order.lifecycle().edits().count(),
        Edit.State.PENDING,
        plan.price(),
        edit.removedAmount(),
        plan.fee(),
        tax == null ? null : (Long) tax.fee().tax().amount(),
        tax == null ? null : (Long) TaxRows.micros(tax.fee()),
        removals.isEmpty() ? null : removals,
        /* saleAmount= */ null,
        /* balanceAmount= */ null,
        /* addsProvider= */ false,
        now);
  }

  /** Returns a pending edit's row after the change between these facts. */
  static OrderEditRow after(
      OrderEditRow row, Editing.Result edit, OrderFacts before, OrderFacts after) {
    boolean isSale = edit.state() == Edit.State.APPLIED && before.status() == OrderStatus.PAID;
    return new OrderEditRow(
        row.id(),
        row.orderId(),
        row.editNumber(),
        edit.state(),
        row.addedAmount(),
        row.removedAmount(),
        row.feeAmount(),
        row.feeTax(),
        row.feePercentMicros(),
        row.removals(),
        isSale ? (Long) Math.max(0, edit.difference()) : null,
        nullIfZero(edit.fromBalance()),
        isSale && before.lifecycle().paymentId() == null && after.lifecycle().paymentId() != null,
        row.createdAt());
  }

  /** Returns the row of an added item, as it is while pending. */
  static OrderItemRow item(
      OrderEditRow edit,
      Line line,
      ProductOptionRow option,
      @Nullable Long limitId,
      @Nullable TaxedAmount tax) {
    return new OrderItemRow(
        line.id(),
        edit.orderId(),
        option.id(),
        line.price().perUnit(),
        line.units().ordered(),
        /* discountShare= */ 0,
        /* refunded= */ 0,
        /* restocked= */ 0,
        edit.createdAt(),
        edit.createdAt(),
        option.itemName(),
        limitId,
        nullIfZero(line.price().charge()),
        /* ownDiscount= */ null,
        /* shipped= */ null,
        /* returned= */ null,
        tax == null ? null : (Long) tax.tax().amount(),
        edit.editNumber(),
        Edit.State.PENDING);
  }

  static Edit decode(OrderEditRow row, List<OrderItemRow> items, @Nullable TaxBreakdown tax) {
    return new Edit(
        row.id(),
        row.state(),
        items.stream().map(EditEncoding::asAdded).toList(),
        Money.of(row.feeAmount()),
        removals(row),
        Money.of(row.addedAmount()),
        Money.of(row.removedAmount()),
        tax,
        row.createdAt());
  }

  static List<CheckoutItem> removals(OrderEditRow row) {
    return Stream.ofNullable(row.removals())
        .flatMap(text -> Stream.of(text.split(",", -1)))
        .map(each -> each.split(":", -1))
        .map(
            each ->
                new CheckoutItem(
                    ProductOptionId.of(Long.parseLong(each[0])), Long.parseLong(each[1])))
        .toList();
  }

  private static OrderItem asAdded(OrderItemRow item) {
    return new OrderItem(
        item.id(),
        ProductOptionId.of(item.productDetailId()),
        Money.of(item.unitPrice()),
        item.quantity(),
        /* discountShare= */ Money.ZERO,
        /* refunded= */ 0,
        /* refundedAmount= */ Money.ZERO,
        item.name(),
        Money.of(zeroIfNull(item.charge())),
        /* shipped= */ 0,
        /* toShip= */ item.quantity());
  }

  static TaxBreakdown tax(
      OrderEditRow row, List<OrderItemRow> items, List<OrderItemTaxRow> rates, boolean isIncluded) {
    Map<Long, Long> micros = new HashMap<>();
    rates.forEach(rate -> micros.put(rate.orderItemId(), rate.percentMicros()));
    return TaxBreakdown.of(
        isIncluded,
        items.stream()
            .map(
                item ->
                    taxed(
                        micros.get(item.id()), item.refundFor(item.quantity()), item.checkoutTax()))
            .toList(),
        taxed(row.feePercentMicros(), row.feeAmount(), row.feeTax()),
        List.of());
  }

  private static TaxedAmount taxed(@Nullable Long micros, long gross, @Nullable Long tax) {
    return TaxedAmount.ofGross(
        TaxRows.percent(Optional.ofNullable(micros).orElseThrow()),
        Money.of(gross),
        Money.of(zeroIfNull(tax)));
  }
}
