package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.MUG;
import static io.orderingengine.internal.order.mapper.TestRows.MUG_LINE;
import static io.orderingengine.internal.order.mapper.TestRows.NOW;
import static io.orderingengine.internal.order.mapper.TestRows.ORDER;
import static io.orderingengine.internal.order.mapper.TestRows.placed;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Line;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The model and the row each have a copy of the formula for the price of units. */
class LinePriceTest {
  @Test
  void decodedLineHasSamePriceAsItsRow() {
    var random = new Random(20_261_230);
    OrderRows order = placed().rows();
    for (int round = 0; round < 10_000; round++) {
      long price = random.nextLong(1L << random.nextInt(1, 32));
      long quantity = 1 + random.nextLong(1L << random.nextInt(1, 30));
      long discount = random.nextLong(price * quantity + 1);
      Long charge = random.nextBoolean() ? null : random.nextLong(1L << random.nextInt(1, 60));
      var item =
          new OrderItemRow(
              MUG_LINE,
              ORDER,
              MUG.value(),
              price,
              quantity,
              discount,
              0,
              0,
              NOW,
              NOW,
              null,
              null,
              charge,
              null,
              null,
              null,
              null,
              null,
              null);
      var rows = new OrderRows(order.order(), List.of(item), order.payment());
      Line line = OrderDecoder.goods(rows, List.of()).line(MUG_LINE);
      for (long units : new long[] {0, 1, random.nextLong(quantity), quantity}) {
        assertThat(line.priceOf(units))
            .as("%d units of %s", units, item)
            .isEqualTo(item.refundFor(units));
      }
    }
  }
}
