package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.orderaction.MetadataAction;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Short hashes of what a parcel is packed for: the address, the units, and the state with any
 * amount to collect. A hundred of them fit into a URL, and reveal no personal data.
 */
record ParcelMark(PageContext context) {
  private static final int LENGTH = 5;
  private static final int RADIX = Character.MAX_RADIX;
  private static final int VALUES = (int) Math.pow(RADIX, LENGTH);
  private static final List<Message> REASONS =
      List.of(Message.LEFT_OUT_ADDRESS, Message.LEFT_OUT_UNITS, Message.LEFT_OUT_OUTDATED);

  /** Without the configured keys, any of the metadata may be the address. */
  DisplayedOrder of(Order order, Map<String, String> metadata) {
    Map<String, String> address = MetadataAction.address(metadata, context);
    String mark =
        Stream.of(
                address.isEmpty() ? metadata : address,
                OptionUnits.toShip(order)
                    .map(each -> each.first().optionId() + ":" + each.count())
                    .toList(),
                order.state() + ":" + (order.termDays() == null ? order.toPay().amount() : 0))
            .map(part -> Math.floorMod(part.toString().hashCode(), VALUES))
            .map(hash -> Integer.toString(VALUES + hash, RADIX).substring(1))
            .collect(Collectors.joining());
    return new DisplayedOrder(order.id(), order.version(), Money.ZERO, mark);
  }

  /** Names the first part that has changed, or returns null. A script may send no mark. */
  @Nullable Message change(DisplayedOrder shown, OrderDetails now) {
    if (shown.units().isEmpty()) {
      return shown.version() == now.order().version() ? null : Message.LEFT_OUT_OUTDATED;
    }
    String mark = of(now.order(), now.metadata()).units();
    return IntStream.range(0, REASONS.size())
        .filter(i -> !mark.regionMatches(i * LENGTH, shown.units(), i * LENGTH, LENGTH))
        .mapToObj(REASONS::get)
        .findFirst()
        .orElse(null);
  }
}
