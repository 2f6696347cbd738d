package io.orderingengine.spring.console.internal.fallback;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderTax;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.Charges;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queries that an application's older decorator or store may not support, each with what the
 * console does without it.
 */
public record TolerantReads(OrderingEngine engine) {
  private static final String ENGINE = "io.orderingengine.internal";
  private static final String CONSOLE = "io.orderingengine.spring.console.internal.";
  private static final Logger LOGGER = System.getLogger("io.orderingengine.console");
  private static final int MAX_CAUSES = 10;
  private static final int IDS_PER_QUERY = 1_000;
  private static final int PRODUCTS_PER_QUERY = 200;

  /** Runs a query, or the fallback if the application does not support the query. */
  public static <T extends @Nullable Object> T orElse(Supplier<T> query, Supplier<T> fallback) {
    try {
      return query.get();
    } catch (RuntimeException failure) {
      if (!isRefusal(failure)) {
        throw failure;
      }
      return fallback.get();
    }
  }

  /**
   * Runs a read whose command has already committed. Whatever it throws, the action has succeeded,
   * and an error would invite a retry.
   */
  public static <T> T afterCommit(Supplier<T> query, T fallback) {
    try {
      return query.get();
    } catch (RuntimeException failure) {
      LOGGER.log(Level.DEBUG, "a detail of an action's result cannot be read", failure);
      return fallback;
    }
  }

  /** Returns whether a decorator or proxy has refused a query. Either may throw any exception. */
  private static boolean isRefusal(RuntimeException failure) {
    if (failure instanceof StoreException
        || failure instanceof InvalidInputException
        || failure instanceof InvalidArgumentException) {
      return false;
    }
    return failure instanceof UnsupportedOperationException
        || (!isFromEngine(failure)
            && classes(failure)
                .filter(type -> !type.startsWith("java."))
                .limit(1)
                .noneMatch(type -> type.startsWith(CONSOLE)));
  }

  private static boolean isFromEngine(RuntimeException failure) {
    return classes(failure).anyMatch(type -> type.startsWith(ENGINE + "."));
  }

  private static Stream<String> classes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .flatMap(cause -> Stream.of(cause.getStackTrace()))
        .map(StackTraceElement::getClassName);
  }

  /**
   * Returns whether the application has wrapped a part of the engine, such as its orders. It may
   * then hide rows from an older query, so a faster query must not replace that one.
   */
  public boolean isDecorated(Function<OrderingEngine, Object> part) {
    return orElse(() -> !part.apply(engine).getClass().getPackageName().equals(ENGINE), () -> true);
  }

  public Optional<OrderDetails> details(OrderId id) {
    return orElse(() -> engine.orders().details(id), Optional::empty);
  }

  /** Returns an order's details only if reductions and the fee can be refunded. */
  public Optional<OrderDetails> detailsForRefund(OrderId id) {
    return orElse(
        () -> {
          // Throws without the table. The quote is rejected, so no proxy takes it for a command.
          var unused =
              engine.orders().quoteRefund(id, NewRefund.empty().fee(Money.of(Long.MAX_VALUE)));
          return engine.orders().details(id);
        },
        Optional::empty);
  }

  public Map<OrderId, OrderAccount> accounts(List<Order> orders) {
    return orElse(
        () -> engine.orders().accounts(ids(orders)),
        () -> orders.stream().collect(Collectors.toMap(Order::id, this::accountFromHistory)));
  }

  private OrderAccount accountFromHistory(Order order) {
    return AccountFallback.of(order, engine.orders().history(order.id()));
  }

  /** Reads the exchanges only if the order can have any, because lists show many orders. */
  public List<Exchange> exchanges(Order order) {
    boolean mayBeExchanged =
        order.items().stream().anyMatch(item -> !item.unitPrice().isPositive())
            && order.items().stream().anyMatch(item -> item.refunded() > 0);
    return mayBeExchanged
        ? orElse(() -> engine.orders().exchanges(order.id()), List::of)
        : List.of();
  }

  public Map<String, String> metadata(OrderId id) {
    return orElse(() -> engine.orders().metadata(id), Map::of);
  }

  public Map<OrderId, Map<String, String>> metadata(List<Order> orders) {
    return orElse(
        () -> engine.orders().metadata(ids(orders)),
        () -> ids(orders).stream().collect(Collectors.toMap(id -> id, this::metadata)));
  }

  /** Returns an order's pending refunds, or an empty list if the shop does not track refunds. */
  public List<PendingRefund> pendingRefunds(Order order) {
    return engine.payments().tracksRefunds()
        ? engine.payments().pendingRefunds(order.id())
        : List.of();
  }

  public Map<OrderId, OrderId> successors(UserId user, List<OrderId> ids) {
    return orElse(() -> engine.orders().forUser(user).successors(ids), Map::of);
  }

  /** Returns no users behind a decorator, whose filters the search by name then applies. */
  public List<User> byEmail(String address, int limit) {
    return isDecorated(OrderingEngine::users)
        ? List.of()
        : engine.users().searchByEmail(address, limit);
  }

  public List<Order> byTrackingNumber(String number, int limit) {
    return orElse(() -> engine.orders().searchByShipmentReference(number, limit), List::of);
  }

  public Map<ProductOptionId, ProductOption> options(List<ProductOptionId> ids) {
    Catalog catalog = engine.catalog();
    Map<ProductOptionId, ProductOption> options = new HashMap<>();
    for (List<ProductOptionId> some : chunks(ids, IDS_PER_QUERY)) {
      orElse(
              () -> catalog.findOptions(some).values().stream(),
              () -> some.stream().flatMap(id -> catalog.findOption(id).stream()))
          .forEach(option -> options.put(option.id(), option));
    }
    return options;
  }

  /** Returns the product of each option. */
  public Map<ProductOptionId, Product> productsOf(List<ProductOptionId> options) {
    Catalog catalog = engine.catalog();
    List<ProductId> ids =
        options(options).values().stream().map(ProductOption::productId).distinct().toList();
    Map<ProductOptionId, Product> products = new HashMap<>();
    for (List<ProductId> some : chunks(ids, PRODUCTS_PER_QUERY)) {
      List<Product> found =
          some.size() == 1
              ? catalog.find(some.get(0)).stream().toList()
              : catalog.search(ProductQuery.all().among(some).page(1, some.size())).products();
      found.forEach(each -> each.options().forEach(option -> products.put(option.id(), each)));
    }
    return products;
  }

  public Map<OrderId, OrderTax> taxes(List<Order> orders) {
    return orElse(() -> engine.orders().taxes(ids(orders)), Map::of);
  }

  public Optional<CouponProducts> products(CouponId id) {
    return orElse(() -> engine.coupons().products(id), Optional::empty);
  }

  public Optional<OpenWork> openWork() {
    return orElse(() -> Optional.of(engine.reports().openWork()), Optional::empty);
  }

  public Optional<Page<Order>> unpaidInvoices(PageRequest request) {
    return orElse(() -> Optional.of(engine.reports().unpaidInvoices(request)), Optional::empty);
  }

  public List<TaxTotals> taxes(LocalDate first, LocalDate last, ZoneId zone) {
    return orElse(
        () ->
            engine.reports().hasTaxRates()
                ? engine.reports().taxes(first, last, zone).total()
                : List.of(),
        List::of);
  }

  public Map<OrderId, Money> netTax(Collection<OrderId> ids) {
    return ids.isEmpty() ? Map.of() : orElse(() -> engine.reports().netTax(ids), Map::of);
  }

  public boolean hasTaxRates() {
    return orElse(() -> engine.reports().hasTaxRates(), () -> false);
  }

  public boolean hasPaymentEvents() {
    return orElse(() -> engine.reports().paymentEvents(List.of()).isEmpty(), () -> false);
  }

  public Optional<PeriodBalances> balances(LocalDate first, LocalDate last, ZoneId zone) {
    return orElse(() -> Optional.of(engine.reports().balances(first, last, zone)), Optional::empty);
  }

  public Map<OrderId, Charges> charges(List<Order> orders) {
    return orElse(() -> engine.reports().charges(ids(orders)), Map::of);
  }

  public Map<LocalDate, Charges> charges(LocalDate first, LocalDate last, ZoneId zone) {
    return orElse(() -> engine.reports().charges(first, last, zone), Map::of);
  }

  public Map<OrderId, Money> waived(List<Order> orders) {
    return orElse(() -> engine.reports().waived(ids(orders)), Map::of);
  }

  public Map<LocalDate, Money> waived(LocalDate first, LocalDate last, ZoneId zone) {
    return orElse(() -> engine.reports().waived(first, last, zone), Map::of);
  }

  /** Returns one order's waived amount, which its history tells if the reports do not. */
  public Money waived(Order order) {
    Money reported = waived(List.of(order)).get(order.id());
    return reported != null
        ? reported
        : engine.orders().history(order.id()).stream()
            .takeWhile(entry -> entry.type() != OrderHistoryType.PAID)
            .filter(entry -> entry.type() == OrderHistoryType.REFUNDED && entry.units() == 0)
            .map(OrderHistoryEntry::amount)
            .reduce(Money.ZERO, Money::plus);
  }

  private static <T> List<List<T>> chunks(List<T> all, int size) {
    return IntStream.iterate(0, i -> i < all.size(), i -> i + size)
        .mapToObj(i -> all.subList(i, Math.min(all.size(), i + size)))
        .toList();
  }

  private static List<OrderId> ids(List<Order> orders) {
    return orders.stream().map(Order::id).toList();
  }

  /**
   * Runs a query about waiting orders, or the fallback if a decorator refuses it. The engine's own
   * refusal means a missing grant, and the fallback would then ship those orders.
   */
  private static <T> T orElseIfDecorated(Supplier<T> query, T fallback) {
    try {
      return query.get();
    } catch (RuntimeException failure) {
      if (!isRefusal(failure) || isFromEngine(failure)) {
        throw failure;
      }
      return fallback;
    }
  }

  /** Returns the orders that would be ready to ship, but wait for stock. */
  public Set<OrderId> waitingForStock(List<Order> orders) {
    List<OrderId> ids =
        ids(
            orders.stream()
                .filter(order -> order.state() == OrderState.AWAITING_SHIPMENT)
                .toList());
    Set<OrderId> waiting = new HashSet<>();
    for (List<OrderId> some : chunks(ids, IDS_PER_QUERY)) {
      waiting.addAll(orElseIfDecorated(() -> engine.orders().waitingForStock(some), Set.of()));
    }
    return waiting;
  }

  public Map<ProductOptionId, Long> waitingUnits(Order order) {
    return order.items().stream().allMatch(item -> item.toShip() == 0)
        ? Map.of()
        : orElseIfDecorated(() -> engine.orders().waitingUnits(order.id()), Map.of());
  }

  /** Returns the options' incoming units, or empty if the application does not support them. */
  public Optional<Map<ProductOptionId, Long>> incoming(List<ProductOptionId> ids) {
    Map<ProductOptionId, Long> incoming = new HashMap<>();
    return orElse(
        () -> {
          chunks(ids, IDS_PER_QUERY)
              .forEach(some -> incoming.putAll(engine.catalog().incoming(some)));
          return Optional.of(incoming);
        },
        Optional::empty);
  }

  /** Returns an option's missing units, or empty if a decorator does not forward the query. */
  public Optional<Map<OrderId, Long>> missingUnits(ProductOptionId option) {
    return orElse(() -> Optional.of(engine.orders().missingUnits(option)), Optional::empty);
  }
}
