package io.orderingengine.jdbi.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.Table;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.h2.jdbcx.JdbcDataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Imports random shops in which different amounts are often equal by coincidence, such as the
 * coupon discount and the delivery fee. The import must still determine the correct amounts of
 * every order.
 */
@Tag("everything")
class GeneratedShopsTest {
  private static final int ORDERS = Boolean.getBoolean("tests.full") ? 2_000 : 500;
  private static final long FEE = 3_000;

  /** The way in which the generated shop records its order amounts. */
  private enum Bookkeeping {
    /** The coupon's discount is stored only on the coupon, not on the order. */
    COUPON_BESIDE_FEE,
    /** The order's discount includes the coupon's discount. */
    COUPON_IN_DISCOUNT,
    /**
     * The order's discount includes both the coupon and the points, and the payment amount excludes
     * the points.
     */
    POINTS_IN_DISCOUNT,
    /** Like {@link #POINTS_IN_DISCOUNT}, but without a payments table. */
    POINTS_IN_DISCOUNT_WITHOUT_PAYMENTS
  }

  /** The true amounts of a generated order. */
  private record GeneratedOrder(long id, long goods, long fee, long coupon, long points) {
    static GeneratedOrder random(long id, Random random) {
      long goods = 1_000L * (3 + random.nextInt(40));
      long fee = random.nextInt(4) == 0 ? 0 : FEE;
      long coupon = random.nextInt(3) == 0 ? FEE : 0;
      long cost = goods + fee - coupon;
      int kind = random.nextInt(6);
      long points =
          kind == 0 ? cost : kind < 3 ? Math.min(cost, 1_000L * (1 + random.nextInt(20))) : 0;
      return new GeneratedOrder(id, goods, fee, coupon, points);
    }

    long cost() {
      return goods + fee - coupon;
    }

    /** Formats the cost, the discount, the fee and the amount paid from the balance. */
    @Override
    public String toString() {
      return "order %d: %d, %d, %d, %d".formatted(id, cost(), coupon, fee, points);
    }

    static String of(OrderRow row, boolean isFromBalance) {
      long fee = row.feeAmount() == null ? 0 : row.feeAmount();
      long points = row.balanceAmount() == null ? 0 : row.balanceAmount();
      return "order %d: %d, %d, %d, %d"
          .formatted(
              row.id(),
              row.paymentAmount(),
              row.discountAmount(),
              fee,
              isFromBalance ? row.paymentAmount() : points);
    }

    String sql(Bookkeeping bookkeeping) {
      boolean hasPoints = bookkeeping.compareTo(Bookkeeping.POINTS_IN_DISCOUNT) >= 0;
      long discount =
          bookkeeping == Bookkeeping.COUPON_BESIDE_FEE ? 0 : coupon + (hasPoints ? points : 0);
      StringBuilder sql =
          new StringBuilder(
              """
              INSERT INTO orders VALUES (%1$d, %1$d, 'PAID', %2$d, %3$d, %4$d);
              INSERT INTO order_item VALUES (%1$d, %1$d, 1, 1000, %5$d);
              INSERT INTO users VALUES (%1$d, 'Ada');
              INSERT INTO balance VALUES (%1$d, %1$d, 0);
              """
                  .formatted(
                      id, hasPoints ? cost() - points : cost(), discount, fee, goods / 1_000));
      if (coupon > 0) {
        sql.append("INSERT INTO issued_coupon VALUES (%1$d, %1$d, 1, 'USED', %1$d);".formatted(id));
      }
      if (points > 0) {
        sql.append(
            "INSERT INTO balance_history VALUES (%1$d, %1$d, %2$d, 'CHARGE', NULL), (%3$d, %1$d, %2$d, 'USE', %1$d);"
                .formatted(id, points, ORDERS + id));
      }
      if (points < cost() && bookkeeping != Bookkeeping.POINTS_IN_DISCOUNT_WITHOUT_PAYMENTS) {
        sql.append(
            "INSERT INTO payment VALUES (%1$d, %1$d, 'PAID', %2$d, 'ch_%1$d');"
                .formatted(id, cost() - points));
      }
      return sql.toString();
    }
  }

  private static final String TABLES =
      """
      CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(9));
      CREATE TABLE balance (id INT PRIMARY KEY, user_id INT, balance INT);
      CREATE TABLE balance_history (id INT PRIMARY KEY, user_id INT, amount INT, transaction_type VARCHAR(9), order_id INT);
      CREATE TABLE coupon (id INT PRIMARY KEY, name VARCHAR(9), discount_price INT, quantity INT);
      CREATE TABLE issued_coupon (id INT PRIMARY KEY, user_id INT, coupon_id INT, status VARCHAR(9), order_id INT);
      CREATE TABLE product (id INT PRIMARY KEY, name VARCHAR(9));
      CREATE TABLE product_details (id INT PRIMARY KEY, product_id INT, price INT, stock INT);
      CREATE TABLE orders (id INT PRIMARY KEY, user_id INT, status VARCHAR(9), payment_amount INT, discount_amount INT, delivery_fee INT);
      CREATE TABLE order_item (id INT PRIMARY KEY, order_id INT, product_detail_id INT, unit_price INT, quantity INT);
      CREATE TABLE payment (id INT PRIMARY KEY, order_id INT, status VARCHAR(9), amount INT, reference VARCHAR(9));
      INSERT INTO coupon VALUES (1, 'Spring', 3000, 10);
      INSERT INTO product VALUES (1, 'Mug');
      INSERT INTO product_details VALUES (1, 1, 1000, 5);
      """;

  @ParameterizedTest
  @CsvSource({
    "COUPON_BESIDE_FEE, 2",
    "POINTS_IN_DISCOUNT, 5",
    "POINTS_IN_DISCOUNT_WITHOUT_PAYMENTS, 7"
  })
  @Tag("soak")
  void ordersAreImportedCorrectlyWithFurtherSeeds(Bookkeeping bookkeeping, long seed) {
    ordersAreImportedCorrectlyWhenAmountsAreEqualByChance(bookkeeping, seed);
  }

  @ParameterizedTest
  @CsvSource({
    "COUPON_BESIDE_FEE, 1",
    "COUPON_IN_DISCOUNT, 3",
    "POINTS_IN_DISCOUNT, 4",
    "POINTS_IN_DISCOUNT_WITHOUT_PAYMENTS, 6"
  })
  void ordersAreImportedCorrectlyWhenAmountsAreEqualByChance(Bookkeeping bookkeeping, long seed) {
    var random = new Random(seed);
    List<GeneratedOrder> sold = new ArrayList<>();
    StringBuilder sql = new StringBuilder(TABLES);
    for (int id = 1; id <= ORDERS; id++) {
      sold.add(GeneratedOrder.random(id, random));
      sql.append(sold.get(id - 1).sql(bookkeeping));
    }
    var old = new JdbcDataSource();
    old.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    Jdbi.create(old).useHandle(handle -> handle.createScript(sql.toString()).execute());
    OrderingStore store = InMemoryStore.create();
    ShopImport shop = ShopImport.from(old).zone(ZoneOffset.UTC).stockTaken(StockTaken.AT_ORDER);
    if (bookkeeping == Bookkeeping.POINTS_IN_DISCOUNT_WITHOUT_PAYMENTS) {
      shop = shop.without(Table.PAYMENTS);
    }

    ImportReport report = shop.copyTo(store);

    assertThat(report.toString())
        .as("assumptions")
        .contains(String.format(Locale.ENGLISH, "So %,d of %,d add up.", ORDERS, ORDERS));
    Set<Long> fromBalance =
        store.queries().chunk(Table.PAYMENTS, 0, ORDERS).stream()
            .filter(payment -> payment.reference() == null)
            .map(PaymentRow::orderId)
            .collect(Collectors.toSet());
    List<String> copied =
        store.queries().chunk(Table.ORDERS, 0, ORDERS).stream()
            .map(row -> GeneratedOrder.of(row, fromBalance.contains(row.id())))
            .toList();
    assertThat(copied).isEqualTo(sold.stream().map(GeneratedOrder::toString).toList());
  }
}
