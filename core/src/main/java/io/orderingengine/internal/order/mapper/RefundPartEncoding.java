package io.orderingengine.internal.order.mapper;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.internal.order.model.RefundPart;
import io.orderingengine.internal.order.model.RefundParts;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.RefundPartRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores refunded fees and price reductions as {@code refund_part} rows.
 *
 * <p>An order's own rows cannot tell a reduction from a plain refund, so the shop's first part also
 * inserts a setting. Until then, no call needs the table. Afterwards, a process that may not read
 * the table fails, instead of refunding a reduction twice or reporting a wrong tax.
 */
public final class RefundPartEncoding {
  public static final List<Table<? extends Row>> TABLES =
      List.of(Table.REFUND_PARTS, Table.REFUND_ITEMS);

  private RefundPartEncoding() {}

  /**
   * A command selects no refunds: without {@code other_refunds}, all parts have been deducted
   * again.
   */
  static boolean arePossible(LoadedOrder order) {
    return order.row().otherRefunds() != null || !order.get(Table.REFUNDS).isEmpty();
  }

  /**
   * Returns whether the shop has any parts. Throws if it has, but this process cannot read them.
   */
  public static boolean areInUse(StoreQueries queries) {
    boolean areInUse =
        !OptionalTables.read(
                Table.SETTINGS,
                queries,
                () ->
                    Stream.ofNullable(queries.find(Table.SETTINGS, SettingRow.REFUND_PARTS))
                        .toList())
            .isEmpty();
    if (areInUse
        && OptionalTables.presenceOf(Table.REFUND_PARTS, queries) == TablePresence.ABSENT) {
      throw new UnsupportedOperationException(
          "this shop has refunded fees or reductions, so this call reads the table refund_part:"
              + " GRANT SELECT on it to your database user, and restart");
    }
    return areInUse;
  }

  /**
   * Asks for the setting only in doubt, because a locking read of it would make all refunds wait
   * for each other.
   */
  static List<RefundPartRow> read(StoreQueries queries, RowIds orderIds) {
    if (OptionalTables.presenceOf(Table.REFUND_PARTS, queries) != TablePresence.PRESENT) {
      return areInUse(queries) ? queries.ofOrders(Table.REFUND_PARTS, orderIds) : List.of();
    }
    try {
      return OptionalTables.ofOrders(Table.REFUND_PARTS, orderIds, queries);
    } catch (HostTransactionLostException
        | StoreUnavailableException
        | StoreTimeoutException failure) {
      throw failure;
    } catch (RuntimeException failure) {
      if (mayBeInUse(queries)) {
        throw failure;
      }
      return List.of(); // an older store has declared a table that it lacks
    }
  }

  private static boolean mayBeInUse(StoreQueries queries) {
    try {
      return areInUse(queries);
    } catch (RuntimeException abortedTransaction) {
      return true;
    }
  }

  public static RefundParts decode(LoadedOrder order) {
    return new RefundParts(
        NullableAmounts.zeroIfNull(order.row().feeAmount()),
        parts(order.get(Table.REFUND_PARTS).stream()));
  }

  /** Returns the parts of a refund, or those of exchanges if the id is null. */
  public static List<RefundPart> ofRefund(@Nullable Long refundId, LoadedOrder order) {
    return parts(
        order.get(Table.REFUND_PARTS).stream()
            .filter(row -> Objects.equals(row.refundId(), refundId)));
  }

  private static List<RefundPart> parts(Stream<RefundPartRow> rows) {
    return rows.sorted(Comparator.comparingLong(RefundPartRow::id))
        .map(row -> new RefundPart(row.orderItemId(), row.amount()))
        .toList();
  }

  /** Inserts parts. A refund that grants one must have read the setting. */
  static void insert(
      List<RefundPart> parts, long orderId, @Nullable Long refundId, DecisionContext context) {
    for (RefundPart part : parts) {
      context.insert(
          Table.REFUND_PARTS,
          new RefundPartRow(
              context.nextId(), orderId, refundId, part.lineId(), part.amount(), context.now()));
    }
    if (refundId != null
        && parts.stream().anyMatch(part -> part.amount() > 0)
        && context.find(Table.SETTINGS, SettingRow.REFUND_PARTS) == null) {
      context.insert(
          Table.SETTINGS, new SettingRow(SettingRow.REFUND_PARTS, "refund parts", context.now()));
    }
  }
}
