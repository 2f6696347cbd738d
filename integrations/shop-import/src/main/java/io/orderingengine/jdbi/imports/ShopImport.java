package io.orderingengine.jdbi.imports;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.jdbi.imports.StatusVocabulary.Source;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Copies an existing shop into an empty store: users with their balances, coupons, products, orders
 * and payments. The rows keep their ids. Immutable: each configuration method returns a modified
 * copy.
 *
 * <pre>{@code
 * ShopImport old = ShopImport.from(oldDatabase);
 * System.out.println(old.check()); // a dry run that reports data problems
 * System.out.println(old.copyTo(store));
 * }</pre>
 *
 * <p>The import is tested with source tables on PostgreSQL, MySQL, MariaDB and H2; other databases
 * may refuse its SQL. The import only reads the tables, using up to 8 connections at once. Stop all
 * writes to the source tables during the import. If a copy is interrupted, call {@link #copyTo}
 * again to resume it.
 *
 * <h2>How columns are interpreted</h2>
 *
 * <ul>
 *   <li>Shops differ in whether {@code payment_amount} and discounts include points, and whether
 *       prices include tax. The import chooses the interpretation under which the most orders add
 *       up, and lists that choice as the first assumption in the report. The import raises a
 *       question if an order does not add up, or if two interpretations fit equally well but give
 *       different amounts.
 *   <li>Discounts come from the coupons table. The engine issues a coupon only once per user. The
 *       import therefore duplicates a coupon for each further copy that one user holds. An end date
 *       without a time, or at midnight, means the end of that day.
 *   <li>Issued coupons without an expiry date are valid for the coupon's {@code valid_days}.
 *       Without that too, they never expire, and coupons issued later are valid for a year or until
 *       the coupon ends.
 *   <li>Payments count as paid from the balance if a balance history entry matches. An entry
 *       matches if it references the order, or if it has the same amount and was made within a
 *       minute of the payment. All other payments are provider payments, identified by {@code
 *       reference}.
 *   <li>Deleted users are imported without their names. Deleted or hidden products are not for
 *       sale. Deleted orders raise a question.
 *   <li>Best sellers include the last two months of orders.
 * </ul>
 */
public final class ShopImport {
  private static final int MAX_DECIMALS = 9;
  private static final int MAX_CHARACTERS = 100_000;

  private final ImportSettings settings;

  private ShopImport(ImportSettings settings) {
    this.settings = settings;
  }

  /** Returns an import that reads from the given source database. */
  public static ShopImport from(DataSource oldDatabase) {
    return new ShopImport(new ImportSettings(Require.present("oldDatabase", oldDatabase)));
  }

  private ShopImport with(Consumer<ImportSettings> change) {
    ImportSettings changed = settings.copy();
    change.accept(changed);
    return new ShopImport(changed);
  }

  /**
   * Sets a SELECT statement that supplies the rows for {@code table}. Use it if the source database
   * has no table with the expected name. Alias the columns to the names that the import expects, as
   * in {@code SELECT no AS id, nick AS name FROM member}.
   */
  public ShopImport select(Table<?> table, String select) {
    Require.present("table", table);
    Require.text("select", select, MAX_CHARACTERS);
    return with(next -> next.selects.put(table, select));
  }

  /**
   * Excludes source columns, such as {@code "memo"}, from the import. Use this method when the
   * report lists a column that you do not need.
   */
  public ShopImport ignore(Table<?> table, String... columns) {
    Require.present("table", table);
    return with(
        next -> {
          Set<String> ignored = next.ignored.computeIfAbsent(table, none -> new HashSet<>());
          for (String column : columns) {
            ignored.add(Require.present("column", column).toLowerCase(Locale.ROOT));
          }
        });
  }

  /**
   * Accepts solutions that the report proposes, so that the findings they resolve no longer block
   * the copy. The report prints each solution that you can accept as {@code accept("NAME")}.
   *
   * @param solutions the names of the solutions, exactly as printed in the report
   * @throws IllegalArgumentException if a name does not identify a solution that can be accepted
   */
  public ShopImport accept(String... solutions) {
    return with(
        next ->
            Stream.of(solutions).map(ImportProblem::requireAcceptable).forEach(next.accepted::add));
  }

  /**
   * Restricts the import to the given tables. For example, you can import only the users and leave
   * the orders in the old shop.
   */
  public ShopImport only(Table<?>... tables) {
    Set<Table<?>> wanted = Set.of(tables);
    return without(
        SourceTable.all().filter(table -> !wanted.contains(table)).toArray(Table<?>[]::new));
  }

  /** Excludes the given tables, for example because the source database does not have them. */
  public ShopImport without(Table<?>... tables) {
    return with(
        next -> {
          for (Table<?> table : tables) {
            next.selects.put(Require.present("table", table), "");
          }
        });
  }

  /** Maps an order status value in the source database to an {@link OrderStatus}. */
  public ShopImport means(String word, OrderStatus status) {
    return with(word, status);
  }

  /**
   * Declares the source status values that mark an order as shipped. Such orders can be returned,
   * but not cancelled. They count as paid, unless their payments say otherwise. For a status that
   * means "shipped, but unpaid", call {@link #means(String, OrderStatus)} with {@code PLACED}
   * afterwards.
   */
  public ShopImport shipped(String... words) {
    return with(next -> next.vocabulary = next.vocabulary.shipped(words));
  }

  /**
   * Declares which payment methods debit the user's balance. All other methods are treated as
   * provider payments.
   */
  public ShopImport fromBalance(String... methods) {
    return with(
        next -> {
          for (String method : methods) {
            next.vocabulary = next.vocabulary.explained(Source.BALANCE, method);
          }
        });
  }

  /**
   * Maps a payment status value in the source database to a {@link PaymentStatus}. Map failed
   * payments to {@code CANCELLED}.
   */
  public ShopImport means(String word, PaymentStatus status) {
    return with(word, status);
  }

  /** Maps a coupon status value in the source database to an {@link IssuedCouponStatus}. */
  public ShopImport means(String word, IssuedCouponStatus status) {
    return with(word, status);
  }

  /**
   * Maps a balance entry type in the source database to a {@link BalanceEntryType} other than
   * {@code STORE_CREDIT}, which needs an entry in the payment ledger.
   */
  public ShopImport means(String word, BalanceEntryType type) {
    if (type == BalanceEntryType.STORE_CREDIT) {
      throw new InvalidArgumentException("type", type, "must be TOP_UP for imported store credit");
    }
    return with(word, type);
  }

  private ShopImport with(String word, Enum<?> meaning) {
    Require.present("word", word);
    Require.present("meaning", meaning);
    return with(next -> next.vocabulary = next.vocabulary.explained(meaning, word));
  }

  /**
   * Declares when the old shop subtracts an order's units from its stock. If orders need more units
   * than the stock has, the option is copied with a {@linkplain
   * io.orderingengine.catalog.StockLevel#shortage shortage}. Without this call, an unpaid or
   * unshipped order raises a question.
   */
  public ShopImport stockTaken(StockTaken when) {
    Require.present("when", when);
    return with(next -> next.stockTaken = when);
  }

  /**
   * Sets the number of decimal places of the currency. With 2, a price of 12.50 becomes 1250 minor
   * units. Without this call, integer columns hold minor units, and a column that can have decimals
   * raises a question.
   */
  public ShopImport decimals(int decimals) {
    Require.within(0, MAX_DECIMALS, "decimals", decimals);
    return with(next -> next.decimals = decimals);
  }

  /**
   * Sets the time zone for timestamps that are stored without one. Without this call, such a column
   * raises a question.
   */
  public ShopImport zone(ZoneId zone) {
    Require.present("zone", zone);
    return with(next -> next.zone = zone);
  }

  /**
   * Sets a callback that receives every finding. The report keeps only the first 1,000 findings per
   * {@linkplain ImportFinding#problem() problem}.
   */
  public ShopImport onFinding(Consumer<ImportFinding> reader) {
    Require.present("reader", reader);
    return with(next -> next.findingListener = reader);
  }

  /** Sets a callback that receives the progress of a check or a copy, from 0 to 1. */
  public ShopImport onProgress(DoubleConsumer progress) {
    Require.present("progress", progress);
    return with(next -> next.progress = progress);
  }

  /**
   * Performs a dry run: reads all source rows and reports the findings, without writing anything.
   *
   * @throws IllegalArgumentException if a table or a column is missing
   */
  public ImportReport check() {
    return run().check();
  }

  /**
   * Checks the source data, copies it into the store, and audits the copy. Build the engine only
   * after this method returns.
   *
   * @param store an empty store, or the target of an earlier complete or interrupted run of this
   *     import. If only users and balances are copied, the store may already have products and
   *     coupons.
   * @throws IllegalArgumentException if a table or a column is missing
   * @throws IllegalStateException if an unresolved finding blocks the copy, or if the store
   *     contains other data; nothing is written in either case
   */
  public ImportReport copyTo(OrderingStore store) {
    return run().copyTo(Require.present("store", store));
  }

  private ImportRun run() {
    return new ImportRun(settings);
  }
}
