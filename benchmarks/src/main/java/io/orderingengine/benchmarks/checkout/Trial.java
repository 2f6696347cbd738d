package io.orderingengine.benchmarks.checkout;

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
final class Trial {
  private final StoreKind store;
  private final Implementation kind;
  private final InitialRows rows;
  private final Shop shop;
  private final Arm arm;
  private final AtomicInteger orders = new AtomicInteger();
  private final AtomicInteger claims = new AtomicInteger();
  private final LongAdder secondEvents = new LongAdder();
  private final LongAdder hostRows = new LongAdder();
  private int issuedCoupons;
  private int firstComeCoupons;
  private boolean hasSoldOutSku;
  private SalePath path = SalePath.CHECKOUT;
  private Duration hostWork = Duration.ZERO;
  private Carts carts;

  Trial(StoreKind store, Implementation kind, InitialRows rows, Settings settings)
      throws IOException, SQLException {
    this.store = store;
    this.kind = kind;
    this.rows = rows;
    issuedCoupons = rows.issued();
    carts = new Carts(Workload.HOT, rows);
    shop = Shop.open(store, rows, settings);
    arm = shop.open(kind);
  }

  /**
   * Selects the operation that {@link #run} performs, and inserts enough coupons for {@code calls}
   * calls.
   */
  void prepare(SalePath next, Workload workload, int calls) {
    path = next;
    carts = new Carts(workload, rows);
    for (;
        kind != Implementation.MAPS && issuedCoupons < orders.get() + calls;
        issuedCoupons += rows.users()) {
      rows.insertIssuedCoupons(shop.rows(), issuedCoupons);
    }
    for (;
        path == SalePath.COUPON_ISSUE && firstComeCoupons < claims.get() + calls;
        firstComeCoupons += rows.users()) {
      rows.insertFirstComeCoupon(shop.rows(), firstComeCoupons);
    }
    if (path == SalePath.SOLD_OUT && !hasSoldOutSku) {
      rows.insertSoldOutSku(shop.rows());
      hasSoldOutSku = true;
    }
  }

  /** Selects the operation, and inserts more coupons than a run of this duration can use. */
  void prepare(SalePath next, Workload workload, Duration time) {
    prepare(next, workload, (int) (store.checkoutsPerSecond * (time.toMillis() + 1_000) / 1_000));
  }

  /** Sets how long a joined transaction stays open between the checkout and the commit. */
  void setHostWork(Duration time) {
    hostWork = time;
  }

  void dropForeignKeys() throws SQLException {
    shop.dropForeignKeys();
  }

  /** Runs the prepared operation once. */
  long run() throws SQLException {
    return switch (path) {
      case CHECKOUT -> arm.checkout(nextCart());
      case CARD_ORDER -> {
        secondEvents.increment();
        yield arm.placeAndPay(nextCart());
      }
      case CANCELLATION -> {
        secondEvents.increment();
        yield arm.cancel(arm.checkout(nextCart()));
      }
      case JOINED_TRANSACTION -> {
        hostRows.increment();
        yield arm.checkoutInTransaction(nextCart(), hostWork);
      }
      case COUPON_ISSUE -> {
        int claim = claims.getAndIncrement();
        yield arm.issueCoupon(rows.firstComeCoupon(claim), rows.owner(claim));
      }
      case SOLD_OUT -> {
        if (!arm.isSoldOut(
            carts.soldOut(orders.get() + ThreadLocalRandom.current().nextInt(rows.users())))) {
          throw new IllegalStateException("a sold-out SKU was not rejected");
        }
        yield 0;
      }
    };
  }

  Cart nextCart() {
    return carts.get(orders.getAndIncrement());
  }

  Arm arm() {
    return arm;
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
    if (path != SalePath.CHECKOUT) { // the verifier replays the last checkouts
      prepare(SalePath.CHECKOUT, carts.workload(), RowCheck.REPEATED);
      for (int i = 0; i < RowCheck.REPEATED; i++) {
        run();
      }
    }
    RowCheck.requireEqual("rows of the application", hostRows.sum(), shop.hostRows());
    new RowCheck(shop.rows(), carts)
        .finish(arm, kind, orders.get(), secondEvents.sum(), claims.get());
  }
}
