package io.orderingengine.spring.console.internal.report;

import io.orderingengine.report.Charges;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The columns with the charges in the exports. */
public final class ChargeColumns {
  public static final List<Message> TITLES =
      List.of(Message.CHARGES_COLLECTED, Message.CHARGES_REFUNDED, Message.UNALLOCATED);

  private ChargeColumns() {}

  /** Returns a row's cells, followed by the charges. */
  public static List<@Nullable Object> append(List<@Nullable Object> cells, Charges charges) {
    List<@Nullable Object> row = new ArrayList<>(cells);
    Collections.addAll(row, charges.collected(), charges.refunded(), charges.unallocated());
    return row;
  }
}
