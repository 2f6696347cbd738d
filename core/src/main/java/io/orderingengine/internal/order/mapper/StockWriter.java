package io.orderingengine.internal.order.mapper;

import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.internal.catalog.PurchaseLimits;
import io.orderingengine.internal.catalog.StockEditor;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.model.Effects;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes an order's effects on the stock, the purchase limits and the best sellers. Not
 * thread-safe.
 */
final class StockWriter {
  private final OrderRows order;
  private final @Nullable String reason;
  private final DecisionContext context;

  /** The sales that the change has reversed. */
  private final List<Effects.ReverseSale> reversals = new ArrayList<>();

  private Function<OrderItemRow, @Nullable Long> limitOfReplacement = OrderItemRow::customerLimitId;

  StockWriter(OrderRows order, @Nullable String reason, DecisionContext context) {
    this.order = order;
    this.reason = reason;
    this.context = context;
  }

  /** Writes an effect, or returns why it is refused. */
  @Nullable Rejection write(Effects.OnStock effect) {
    long orderId = order.order().id();
    if (effect instanceof Effects.Restock restock) {
      stock(restock.optionId()).restock(restock.units(), restock.fromCustomer(), orderId);
    } else if (effect instanceof Effects.Lose lost) {
      stock(lost.optionId()).writeOff(lost.units(), orderId);
    } else if (effect instanceof Effects.Discard discard) {
      stock(discard.optionId()).discard(discard.units(), discard.reserved(), orderId, reason);
    } else if (effect instanceof Effects.ReserveAgain again) {
      stock(again.optionId()).reserveAgain(again.units(), again.shippedAt());
    } else if (effect instanceof Effects.ReverseSale reversal) {
      OrderItemRow item = context.get(Table.ORDER_ITEMS, reversal.lineId());
      PurchaseLimits.restore(item, reversal.units(), context);
      reversals.add(reversal);
      context.countSold(
          stock(item.productDetailId()).row().productId(), -reversal.units(), item.createdAt());
    } else {
      return replace((Effects.Replace) effect);
    }
    return null;
  }

  private StockEditor stock(long optionId) {
    return new StockEditor(optionId, context);
  }

  /** An option that is off sale can still replace its own units. */
  private @Nullable Rejection replace(Effects.Replace sale) {
    var id = ProductOptionId.of(sale.optionId());
    if (context.find(Table.PRODUCT_OPTIONS, sale.optionId()) == null) {
      return new ProductOptionNotFound(id);
    }
    ProductOptionRow option = stock(sale.optionId()).row();
    if (!option.onSale() && sale.optionId() != sale.oldOptionId()) {
      return new NotForSale(id);
    }
    Rejection rejection = StockEditor.checkSale(option, sale.units());
    rejection = rejection == null ? countTowardsLimit(option, sale) : rejection;
    if (rejection == null) {
      context.update(Table.PRODUCT_OPTIONS, option, option.plus(-sale.units(), context.now()));
      context.countSold(option.productId(), sale.units(), context.now());
    }
    return rejection;
  }

  /** Under the limit of the old units, a replacement takes their place, and so needs no check. */
  private @Nullable Rejection countTowardsLimit(ProductOptionRow option, Effects.Replace sale) {
    ProductOptionRow old = stock(sale.oldOptionId()).row();
    Long counter = option.limitCounterId();
    if (counter != null && counter.equals(old.limitCounterId())) {
      context.guard(Table.PRODUCT_OPTIONS, old);
      reversals.forEach(
          each ->
              PurchaseLimits.restore(
                  context.get(Table.ORDER_ITEMS, each.lineId()), -each.units(), context));
      return null;
    }
    var item = new CheckoutItem(ProductOptionId.of(option.id()), sale.units());
    var limits =
        new PurchaseLimits(order.order().userId(), List.of(item), List.of(option), context);
    Rejection rejection = limits.check().stream().findFirst().orElse(null);
    if (rejection == null) {
      Long consumed = limits.consume().get(Objects.requireNonNullElse(counter, 0L));
      limitOfReplacement = returned -> consumed;
    }
    return rejection;
  }

  /** Returns a function from a returned item to the customer's limit of its replacement. */
  Function<OrderItemRow, @Nullable Long> limitOfReplacement() {
    return limitOfReplacement;
  }
}
