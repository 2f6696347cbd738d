package io.orderingengine.benchmarks.checkout;

import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.BenchmarkStore;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.CartGenerator;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.OrderPage;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
import io.orderingengine.benchmarks.shop.Workload;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * A benchmark run of one implementation on its own store. It counts the calls, so that the stored
 * rows can be verified afterwards. Thread-safe, except for {@code prepare} and {@code check}.
 */
final class BenchmarkTrial {
  private static final int VIEWS_PER_VISIT = 10;

  private final StoreKind store;
  private final Implementation kind;
  private final SeedData rows;
  private final BenchmarkStore shop;
  private final ShopOperations operations;
  private final AtomicInteger orders = new AtomicInteger();
  private final AtomicInteger claims = new AtomicInteger();
  private final LongAdder laterEvents = new LongAdder();
  private final LongAdder applicationRows = new LongAdder();
  private final LongAdder purchases = new LongAdder();
  private int issuedCoupons;
  private int firstComeCoupons;
  private boolean hasSoldOutSku;
  private boolean hasMixedWorkloads;
  private BenchmarkOperation path = BenchmarkOperation.CHECKOUT;
  private Duration holdTime = Duration.ZERO;
  private CartGenerator carts;

  BenchmarkTrial(
      StoreKind store,
      Implementation kind,
      SeedData rows,
      boolean hasAddress,
      BenchmarkSettings settings)
      throws IOException, SQLException {
    this.store = store;
    this.kind = kind;
    this.rows = rows;
    issuedCoupons = rows.issued();
    carts = new CartGenerator(Workload.HOT, rows, hasAddress);
    shop = BenchmarkStore.open(store, rows, settings);
    operations = shop.open(kind);
  }

  /**
   * Selects the operation that {@link #run} performs, and inserts enough coupons for the given
   * number of calls.
   */
  void prepare(BenchmarkOperation next, Workload workload, int calls) {
    path = next;
    hasMixedWorkloads |= workload != carts.workload() && orders.get() > 0;
    carts = new CartGenerator(workload, rows, carts.hasAddress());
    for (;
        kind != Implementation.MAPS && issuedCoupons < orders.get() + calls;
        issuedCoupons += rows.users()) {
      rows.insertIssuedCoupons(shop.rows(), issuedCoupons);
    }
    for (;
        path == BenchmarkOperation.COUPON_ISSUE && firstComeCoupons < claims.get() + calls;
        firstComeCoupons += rows.users()) {
      rows.insertFirstComeCoupon(shop.rows(), firstComeCoupons);
    }
    if (path == BenchmarkOperation.SOLD_OUT && !hasSoldOutSku) {
      rows.insertSoldOutSku(shop.rows());
      hasSoldOutSku = true;
    }
  }

  /** Selects the operation, and inserts more coupons than a run of this duration can use. */
  void prepare(BenchmarkOperation next, Workload workload, Duration time) {
    prepare(next, workload, (int) (store.checkoutsPerSecond * (time.toMillis() + 1_000) / 1_000));
  }

  /** Sets how long a joined transaction stays open between the checkout and the commit. */
  void setHoldTime(Duration time) {
    holdTime = time;
  }

  void dropForeignKeys() throws SQLException {
    shop.dropForeignKeys();
  }

  /** Runs the prepared operation once. */
  long run() throws SQLException {
    return switch (path) {
      case CHECKOUT -> operations.checkout(nextCart());
      case CARD_ORDER -> {
        laterEvents.increment();
        yield operations.placeAndPay(nextCart());
      }
      case PURCHASE -> purchase(nextCart());
      case VISIT -> visit(nextCart());
      case CANCELLATION -> {
        laterEvents.increment();
        yield operations.cancel(operations.checkout(nextCart()));
      }
      case JOINED_TRANSACTION -> {
        applicationRows.increment();
        yield operations.checkoutInTransaction(nextCart(), holdTime);
      }
      case COUPON_ISSUE -> {
        int claim = claims.getAndIncrement();
        yield operations.issueCoupon(rows.firstComeCoupon(claim), rows.owner(claim));
      }
      case SOLD_OUT -> {
        if (!operations.isSoldOut(
            carts.soldOut(orders.get() + ThreadLocalRandom.current().nextInt(rows.users())))) {
          throw new IllegalStateException("a sold-out SKU was not rejected");
        }
        yield 0;
      }
    };
  }

  private long purchase(Cart cart) throws SQLException {
    purchases.increment();
    laterEvents.add(2);
    long order = operations.placeOpenAndPay(cart);
    OrderPage page = operations.orderPage(cart.user(), order);
    if (!page.confirms(cart)) {
      throw new IllegalStateException(page + " does not match " + cart);
    }
    operations.ship(order, "parcel-" + order);
    return order;
  }

  /** Views the product of the cart's last line, which is the contended SKU of a hot workload. */
  private long visit(Cart cart) throws SQLException {
    long sku = cart.lines().get(cart.lines().size() - 1).sku();
    for (int i = 0; i < VIEWS_PER_VISIT; i++) {
      if (!operations.viewProduct(SeedData.productOf(sku)).offers(sku)) {
        throw new IllegalStateException("the product's page does not offer SKU " + sku);
      }
    }
    if (operations.quote(cart) != cart.total() - SeedData.DISCOUNT) {
      throw new IllegalStateException("the quote does not match " + cart);
    }
    return operations.checkout(cart);
  }

  Cart nextCart() {
    return carts.get(orders.getAndIncrement());
  }

  ShopOperations operations() {
    return operations;
  }

  /** Returns the database's total CPU time so far, or 0 if unknown. */
  long databaseNanos() {
    return shop.cpuNanos();
  }

  /**
   * Closes the implementation, and verifies the stored rows.
   *
   * @throws IllegalStateException if the rows do not match the calls that were made
   */
  void check() throws SQLException {
    // The verifier replays the last orders as checkouts of the current workload.
    if (path != BenchmarkOperation.CHECKOUT || hasMixedWorkloads) {
      prepare(BenchmarkOperation.CHECKOUT, carts.workload(), StoredRowVerifier.REPEATED);
      for (int i = 0; i < StoredRowVerifier.REPEATED; i++) {
        run();
      }
    }
    StoredRowVerifier.requireEqual(
        "rows of the application", applicationRows.sum(), shop.applicationRows());
    var verifier = new StoredRowVerifier(shop, carts);
    verifier.verify(operations, kind, orders.get(), laterEvents.sum(), claims.get());
    if (purchases.sum() > 0) {
      verifier.verifyPurchases(purchases.sum());
    }
  }
}
