package io.orderingengine.exception;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a stored row cannot be read, because a row that belongs to it is missing, or because it
 * has a value that this version does not know. A retry fails in the same way. Restore the row from
 * a backup, or upgrade this process if a newer version wrote the value. The audit lists all such
 * rows.
 *
 * <p>The sums of sales do not read each order, so they miss two kinds of damage: an item that was
 * deleted from an order without refunds, and a payment that was deleted from an order that was
 * placed before the report's period. The audit and the console's order export find both. Lists and
 * exports select orders by their status, so only the audit finds an order whose status has an
 * unknown value.
 */
public final class DamagedRowException extends StoreException {
  private static final long serialVersionUID = 1;

  private final String table;
  private final long id;
  private final @Nullable Long orderId;

  /**
   * Creates an exception for a row.
   *
   * @param table the table's name, without its prefix
   * @param orderId the order that the row belongs to, or null
   * @param damage what is wrong with the row
   */
  public DamagedRowException(
      String table, long id, @Nullable Long orderId, String damage, @Nullable Throwable cause) {
    super(describe(table, id, orderId) + " is damaged: " + damage, cause);
    this.table = table;
    this.id = id;
    this.orderId = orderId;
  }

  /** Returns an exception for an order whose rows do not fit together. */
  public static DamagedRowException ofOrder(
      long orderId, String damage, @Nullable Throwable cause) {
    return new DamagedRowException("order", orderId, orderId, damage, cause);
  }

  private static String describe(String table, long id, @Nullable Long orderId) {
    return table
        + " "
        + id
        + (orderId == null || table.equals("order") ? "" : " of order " + orderId);
  }

  /** Returns the name of the row's table, without its prefix. */
  public String table() {
    return table;
  }

  /** Returns the row's id. */
  public long id() {
    return id;
  }

  /** Returns the id of the order that the row belongs to, if there is one. */
  public OptionalLong orderId() {
    return orderId == null ? OptionalLong.empty() : OptionalLong.of(orderId);
  }
}
