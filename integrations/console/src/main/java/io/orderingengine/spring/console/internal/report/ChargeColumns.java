package io.orderingengine.spring.console.internal.report;

import io.orderingengine.report.Charges;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The columns with the charges in the report and the exports. They are empty if the application's
 * decorator does not forward {@code Reports.charges}.
 */
public final class ChargeColumns {
  public static final List<Message> TITLES =
      List.of(Message.CHARGES_COLLECTED, Message.CHARGES_REFUNDED, Message.UNALLOCATED);

  private ChargeColumns() {}

  /** Returns a row's cells, followed by the charges. */
  public static List<@Nullable Object> append(
      List<@Nullable Object> cells, @Nullable Charges charges) {
    List<@Nullable Object> row = new ArrayList<>(cells);
    row.add(charges == null ? null : charges.collected());
    row.add(charges == null ? null : charges.refunded());
    row.add(charges == null ? null : charges.unallocated());
    return row;
  }
}
