package io.orderingengine.internal.order.mapper;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.catalog.PurchaseLimits;
import io.orderingengine.internal.command.catalog.StockEditor;
import io.orderingengine.internal.order.model.Effects;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes an order's effects on the stock, the purchase limits and the best sellers. Not
 * thread-safe.
 */
final class StockWriter {
  private final OrderRows order;
  private final @Nullable String reason;
  private final DecisionContext context;
  private @Nullable Long customerLimitId;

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
      context.countSold(
          stock(item.productDetailId()).row().productId(), -reversal.units(), item.createdAt());
    } else {
      return sell((Effects.Sell) effect);
    }
    return null;
  }

  private StockEditor stock(long optionId) {
    return new StockEditor(optionId, context);
  }

  private @Nullable Rejection sell(Effects.Sell sale) {
    var item = new CheckoutItem(ProductOptionId.of(sale.optionId()), sale.units());
    Rejection rejection =
        StockEditor.checkAvailable(item, context.find(Table.PRODUCT_OPTIONS, sale.optionId()));
    if (rejection != null) {
      return rejection;
    }
    ProductOptionRow option = stock(sale.optionId()).row();
    var limits =
        new PurchaseLimits(
            UserId.of(order.order().userId()), List.of(item), List.of(option), context);
    rejection = limits.check().stream().findFirst().orElse(null);
    if (rejection == null) {
      customerLimitId = limits.consume().values().stream().findAny().orElse(null);
      context.update(Table.PRODUCT_OPTIONS, option, option.plus(-sale.units(), context.now()));
      context.countSold(option.productId(), sale.units(), context.now());
    }
    return rejection;
  }

  /** Returns the id of the customer's limit that a sale has used, or null. */
  @Nullable Long customerLimitId() {
    return customerLimitId;
  }
}
