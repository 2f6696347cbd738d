package io.orderingengine.internal.catalog;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Changes the units of one option's stock that have not arrived yet. They are part of the stock, so
 * that a checkout needs no further row. Every change increments the option's count version, which
 * is why an option without that version needs no query. Not thread-safe.
 */
public final class IncomingStock {

  private static final Table<IncomingStockRow> TABLE = Table.INCOMING_STOCK;
  private static final String INCOMING = "incoming";

  private final StockEditor stock;
  private @Nullable IncomingStockRow row;

  private IncomingStock(StockEditor stock, @Nullable IncomingStockRow row) {
    this.stock = stock;
    this.row = row;
  }

  /** Returns the incoming units of a command that has read their row by its key. */
  public static IncomingStock of(StockEditor stock) {
    return new IncomingStock(stock, stock.context().findUpdated(TABLE.key(stock.optionId())));
  }

  /**
   * Returns the incoming units, or asks for them and returns null. The row is looked up first, and
   * then named by its id, so that a joined command finds it past an old snapshot, and locks no gap
   * if it is missing.
   */
  public static @Nullable IncomingStock read(StockEditor stock) {
    ProductOptionRow option = stock.row();

    List<IncomingStockRow> rows =
        option.countVersion() == null
            ? List.of()
            : stock
                .context()
                .later()
                .lookUp(
                    List.of(TABLE, option.id(), option.countVersion()),
                    queries -> rowOf(option, queries),
                    found ->
                        RowKeys.builder()
                            .rows(TABLE, RowIds.of(found, IncomingStockRow::id))
                            .build());
    return rows == null ? null : of(stock, rows);
  }

  /** Returns the incoming units of a command that has read the result of {@link #rowOf}. */
  public static IncomingStock of(StockEditor stock, List<IncomingStockRow> row) {
    return new IncomingStock(
        stock, row.isEmpty() ? null : stock.context().get(TABLE, row.get(0).id()));
  }

  /** Returns the option's row, if any. The result holds until the count version changes. */
  public static List<IncomingStockRow> rowOf(ProductOptionRow option, StoreQueries queries) {
    return List.copyOf(rowsOf(List.of(option), queries).values());
  }

  /** Like {@link #rowOf} for several options, by their ids. */
  public static Map<Long, IncomingStockRow> rowsOf(
      List<ProductOptionRow> options, StoreQueries queries) {
    RowIds ids =
        RowIds.of(
            options.stream().filter(option -> option.countVersion() != null).toList(),
            ProductOptionRow::id);
    return ids.isEmpty()
        ? Map.of()
        : find(ids, queries).stream()
            .collect(Collectors.toMap(IncomingStockRow::productDetailId, row -> row));
  }

  /** Returns the rows of those options that have one. */
  public static List<IncomingStockRow> find(RowIds options, StoreQueries queries) {
    return queries.findByKeys(TABLE, options);
  }

  public long units() {
    return row == null ? 0 : row.units();
  }

  /**
   * Announces or withdraws units, and returns the change in available stock. The command must have
   * read the setting, unless the option has a row.
   */
  public long announce(long units, @Nullable String reason) {
    if (row == null) {
      markShop();
    }
    add(units);
    return stock.correct(units, reason == null ? INCOMING : reason);
  }

  /** Gives the option its row, without units. The command must have read the setting. */
  public void start() {
    markShop();
    add(0);
  }

  /**
   * Lets new units on the shelf replace incoming units, and returns how many have. The stock stays
   * as it is.
   *
   * @param isCounted whether a count has found the units; otherwise, a late count must add them
   */
  public long receive(long units, @Nullable String reason, boolean isCounted) {
    long arrived = Math.max(0, Math.min(units, units()));
    if (arrived > 0) {
      add(-arrived);
      stock.record(-arrived, new StockEditor.Cause(null, INCOMING, 0));
      stock.record(arrived, new StockEditor.Cause(null, reason, isCounted ? 0 : arrived));
    } else if (row != null && units > 0) {
      add(0); // conflicts with a count that announces these very units
    } else if (row != null) {
      stock.context().guard(TABLE, row);
    }
    return arrived;
  }

  /**
   * Returns how many of the wanted units the shelf can give up, or asks for the reserved units and
   * returns null. The command must have checked the stock, which is enough if nothing is incoming.
   * Sales do not change the units on hand, so the answer holds until the count version changes.
   */
  public @Nullable Long onHandUpTo(long wanted) {
    if (units() == 0) {
      return wanted;
    }
    ProductOptionRow option = stock.row();
    long onHand = StockEditor.onHand(new StockRows(option, /* reserved= */ 0), units());
    if (onHand < wanted) {
      long version = Objects.requireNonNull(option.countVersion());
      List<Object> name = List.of(StockRows.class, option.id(), version);
      Function<StoreQueries, StockRows> query =
          queries -> queries.stock(RowIds.of(option.id())).get(0);
      StockRows rows = stock.context().later().lookUp(name, query);
      if (rows == null) {
        return null;
      }
      onHand = StockEditor.onHand(rows, units());
    }
    return Math.max(0, Math.min(wanted, onHand));
  }

  private void add(long units) {
    DecisionContext context = stock.context();
    IncomingStockRow old = row;
    if (old == null) {
      row = new IncomingStockRow(context.nextId(), stock.optionId(), units, context.now());
      context.insert(TABLE, row);
    } else {
      row = new IncomingStockRow(old.id(), stock.optionId(), old.units() + units, old.createdAt());
      context.update(TABLE, old, row);
    }
    ProductOptionRow option = stock.row();
    context.update(Table.PRODUCT_OPTIONS, option, option.withCount(option.countedAt()));
  }

  /**
   * Without this setting, only a shortage makes orders wait. The command must have read its row.
   */
  private void markShop() {
    DecisionContext context = stock.context();
    if (context.find(Table.SETTINGS, SettingRow.INCOMING_STOCK) == null) {
      context.insert(
          Table.SETTINGS,
          new SettingRow(SettingRow.INCOMING_STOCK, "incoming stock", context.now()));
    }
  }
}
