package io.orderingengine.benchmarks.checkout;

import io.orderingengine.OrderingEngine;
import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.BenchmarkStore;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.EngineShopOperations;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.TaxRates;
import io.orderingengine.user.UserId;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Compares promotions and tax with an ordinary typed code, in a sale of one SKU. The carts take
 * turns, one iteration each, so that all meet the same tables and the same machine. Each has a
 * counter of its orders; divide it by {@code ordinary}. The number of iterations must be a multiple
 * of the carts.
 */
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(value = 3, jvmArgsPrepend = "-Xmn128m")
@Warmup(iterations = 60, time = 1)
@Measurement(iterations = 42, time = 1)
@Threads(128)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH calls open() first
public class PromotionBenchmark {
  private static final SeedData ROWS = new SeedData(20_000, 10_000, 0, 0);

  /** A user can claim a code only once, so each cart has this many codes. */
  private static final int CODES = 40;

  private enum Promotion {
    ORDINARY,
    TEN_PRODUCTS,
    THOUSAND_PRODUCTS,
    PURCHASE_LIMIT,
    TAX,
    TWO_CODES
  }

  private record Sale(Checkout cart, List<List<CouponId>> codes, AtomicInteger orders) {}

  /** The name of a {@link StoreKind}, in lower case. */
  @Param("postgresql")
  public String store;

  private final Map<Promotion, Sale> sales = new EnumMap<>(Promotion.class);
  private OrderingEngine engine;

  @Setup
  public void open() throws IOException, SQLException {
    StoreKind kind = CheckoutBenchmark.constant(StoreKind.class, store);
    BenchmarkStore shop = BenchmarkStore.open(kind, ROWS, BenchmarkSettings.read());
    engine = ((EngineShopOperations) shop.open(Implementation.OURS)).engine();
    for (Promotion promotion : Promotion.values()) {
      sales.put(promotion, sale(promotion, ProductOptionId.of(SeedData.id(sales.size()))));
    }
  }

  private Sale sale(Promotion promotion, ProductOptionId sku) {
    NewCoupon code = NewCoupon.percent(10, ROWS.users());
    Checkout cart = Checkout.byVisitor().item(sku, 1);
    switch (promotion) {
      case ORDINARY, TWO_CODES -> {}
      case TAX -> cart = cart.tax(TaxRates.percentAdded(19));
      case TEN_PRODUCTS -> code = code.forProducts(products(10));
      case THOUSAND_PRODUCTS -> code = code.forProducts(products(1_000));
      case PURCHASE_LIMIT -> engine.catalog().limitPerCustomer(List.of(sku), CODES).orElseThrow();
    }
    List<NewCoupon> stack =
        promotion == Promotion.TWO_CODES
            ? List.of(code.stackLevel(1), code.stackLevel(2))
            : List.of(code);
    List<List<CouponId>> codes =
        Collections.nCopies(CODES, stack).stream().map(this::create).toList();
    return new Sale(cart, codes, new AtomicInteger());
  }

  private List<CouponId> create(List<NewCoupon> coupons) {
    return coupons.stream().map(each -> engine.coupons().create(each).orElseThrow().id()).toList();
  }

  private static List<ProductId> products(int count) {
    return LongStream.rangeClosed(1, count).mapToObj(ProductId::of).toList();
  }

  /** A calling thread, with its orders in the current iteration. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Caller {
    public long ordinary;
    public long tenProducts;
    public long thousandProducts;
    public long purchaseLimit;
    public long tax;
    public long twoCodes;

    private int iterations;
    private Promotion promotion = Promotion.ORDINARY;

    @Setup(Level.Iteration)
    public void takeTurn() {
      List<Promotion> all = List.of(Promotion.values());
      promotion = all.get(iterations++ % all.size());
    }

    private void count() {
      switch (promotion) {
        case ORDINARY -> ordinary++;
        case TEN_PRODUCTS -> tenProducts++;
        case THOUSAND_PRODUCTS -> thousandProducts++;
        case PURCHASE_LIMIT -> purchaseLimit++;
        case TAX -> tax++;
        case TWO_CODES -> twoCodes++;
      }
    }
  }

  @Benchmark
  public Order checkout(Caller caller) {
    Sale sale = Objects.requireNonNull(sales.get(caller.promotion));
    int number = sale.orders().getAndIncrement();
    List<CouponId> codes = sale.codes().get(number / ROWS.users());
    Checkout cart = sale.cart().user(UserId.of(ROWS.owner(number)));
    for (CouponId code : codes) {
      cart = cart.addClaimedCoupon(code);
    }
    caller.count();
    return engine.orders().checkout(cart, "code-" + codes.get(0)).orElseThrow();
  }

  @TearDown
  public void check() {
    for (Sale sale : sales.values()) {
      ProductOptionId sku = sale.cart().items().get(0).optionId();
      long left = engine.catalog().findOption(sku).orElseThrow().stock();
      StoredRowVerifier.requireEqual("sold units", sale.orders().get(), SeedData.STOCK - left);
    }
    engine.close();
  }
}
