package io.orderingengine.jdbi.imports;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.check.Require;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.jdbi.imports.Vocabulary.Source;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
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
 * and payments. The rows keep their ids. Each method returns a changed copy; immutable.
 *
 * <pre>{@code
 * ShopImport old = ShopImport.from(oldDatabase);
 * System.out.println(old.check()); // what does not fit, and what is done about it
 * System.out.println(old.copyTo(store));
 * }</pre>
 *
 * <p>The old tables can be in any database with a JDBC driver, and are only read, on up to 8
 * connections at once. Nobody should write to them meanwhile. If a copy is interrupted, copy again:
 * it goes on where it stopped.
 */
public final class ShopImport {
  private static final int MAX_DECIMALS = 9;
  private static final int MAX_CHARACTERS = 100_000;

  private final ImportSettings settings;

  private ShopImport(ImportSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns an import of the shop in a database. By default, amounts have no decimals, and times
   * are in the JVM's time zone.
   */
  public static ShopImport from(DataSource oldDatabase) {
    return new ShopImport(new ImportSettings(Require.present("oldDatabase", oldDatabase)));
  }

  private ShopImport with(Consumer<ImportSettings> change) {
    ImportSettings changed = settings.copy();
    change.accept(changed);
    return new ShopImport(changed);
  }

  /**
   * Sets the SELECT that supplies a table's rows, if they are not in a table of that name. The
   * columns must have the model's names, such as {@code SELECT no AS id, nick AS name FROM member}.
   */
  public ShopImport select(Table<?> table, String select) {
    Require.present("table", table);
    Require.text("select", select, MAX_CHARACTERS);
    return with(next -> next.selects.put(table, select));
  }

  /** Ignores columns that the import asks about, such as {@code "memo"}. */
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
   * Accepts the import's default for these questions, or one of the answers that it offers. For
   * each question, the report describes the default and gives the name to pass here.
   *
   * @throws IllegalArgumentException if the import has no such question, or the question has no
   *     default
   */
  public ShopImport accept(String... questions) {
    return with(next -> Stream.of(questions).map(Problem::accepted).forEach(next.accepted::add));
  }

  /** Copies only these tables, such as just the users if the old orders stay in the old shop. */
  public ShopImport only(Table<?>... tables) {
    Set<Table<?>> wanted = Set.of(tables);
    return without(
        OldTable.all().filter(table -> !wanted.contains(table)).toArray(Table<?>[]::new));
  }

  /** Says that the shop has no such table. */
  public ShopImport without(Table<?>... tables) {
    return with(
        next -> {
          for (Table<?> table : tables) {
            next.selects.put(Require.present("table", table), "");
          }
        });
  }

  /** Says what a status of orders means. */
  public ShopImport means(String word, OrderStatus status) {
    return with(word, status);
  }

  /**
   * Says which order statuses mean paid and shipped. Such orders can be returned, but not
   * cancelled.
   */
  public ShopImport shipped(String... words) {
    return with(next -> next.vocabulary = next.vocabulary.shipped(words));
  }

  /** Says which payment methods take the money from the balance; all others do not. */
  public ShopImport fromBalance(String... methods) {
    return with(
        next -> {
          for (String method : methods) {
            next.vocabulary = next.vocabulary.explained(Source.BALANCE, method);
          }
        });
  }

  /** Says what a status of payments means. A payment that failed is CANCELLED. */
  public ShopImport means(String word, PaymentStatus status) {
    return with(word, status);
  }

  /** Says what a status of issued coupons means. */
  public ShopImport means(String word, IssuedCouponStatus status) {
    return with(word, status);
  }

  /** Says what a type of balance entries means. */
  public ShopImport means(String word, BalanceEntryType type) {
    return with(word, type);
  }

  private ShopImport with(String word, Enum<?> meaning) {
    Require.present("word", word);
    Require.present("meaning", meaning);
    return with(next -> next.vocabulary = next.vocabulary.explained(meaning, word));
  }

  /**
   * Says how many decimals amounts have: with 2, a price of 12.50 becomes 1250 of the smallest
   * unit.
   */
  public ShopImport decimals(int decimals) {
    Require.within(0, MAX_DECIMALS, "decimals", decimals);
    return with(next -> next.decimals = decimals);
  }

  /** Sets the time zone of columns that have none. The default is that of this JVM. */
  public ShopImport zone(ZoneId zone) {
    Require.present("zone", zone);
    return with(next -> next.zone = zone);
  }

  /** Sets a callback that receives every finding; the report keeps the first 1,000 of each kind. */
  public ShopImport onFinding(Consumer<ImportFinding> reader) {
    Require.present("reader", reader);
    return with(next -> next.reader = reader);
  }

  /** Sets a callback that receives the progress of a check or a copy, from 0 to 1. */
  public ShopImport onProgress(DoubleConsumer progress) {
    Require.present("progress", progress);
    return with(next -> next.progress = progress);
  }

  /**
   * Reads everything and writes nothing.
   *
   * @throws IllegalArgumentException if a table or a column is missing
   */
  public ImportReport check() {
    return run().check();
  }

  /**
   * Checks the shop, copies it, and audits the copy. Build the engine after that.
   *
   * @param store an empty store, or one with a complete or interrupted copy by the same import. If
   *     only users and balances are copied, the store may already have products and coupons.
   * @throws IllegalArgumentException if a table or a column is missing
   * @throws IllegalStateException if there is something to decide first, or if the store has other
   *     rows; nothing is written in either case
   */
  public ImportReport copyTo(OrderingStore store) {
    return run().copyTo(Require.present("store", store));
  }

  private ImportRun run() {
    return new ImportRun(settings);
  }
}
