package io.orderingengine.internal.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.catalog.StockEditor;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.StockAdjustmentRow;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class ShortageAuditRulesTest {
  private static final Instant TIME = Instant.EPOCH;

  @Test
  void wrongShortageIsFoundAmongManyOptions() {
    long last = 100_001;
    var shortage = new SumComparison("shortage");
    var rules = new ShortageAuditRules(shortage, new SumComparison("incoming"));
    for (long id = 1; id <= last; id++) {
      rules.adjustment(new StockAdjustmentRow(id, id, 1, TIME, null, StockEditor.SHORTAGE, null));
    }

    rules.option(
        new ProductOptionRow(
            last, 1, "red", 1, 0, true, null, TIME, TIME, null, null, null, TIME, 2L, 1L));

    assertThat(shortage.prepareSecondPass()).as("a drift was found").isTrue();
  }
}
