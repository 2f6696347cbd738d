package io.orderingengine.internal;

import io.orderingengine.check.Require;
import io.orderingengine.internal.command.AcceptUnpaid;
import io.orderingengine.internal.command.CancelOrder;
import io.orderingengine.internal.command.CancelOrder.Reach;
import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.ConfirmPayment;
import io.orderingengine.internal.command.ExpireOrders;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.internal.command.KnownOrder;
import io.orderingengine.internal.command.OnKnownOrders;
import io.orderingengine.internal.command.PlaceOrder;
import io.orderingengine.internal.command.RefundItems;
import io.orderingengine.internal.command.RefundMoney;
import io.orderingengine.internal.command.ReportPayment;
import io.orderingengine.internal.command.ReturnCoupon;
import io.orderingengine.internal.command.ShipOrder;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.UserOrders;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

public final class EngineOrders extends OrderAccess implements Orders {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.orders");
  private static final int MAX_EXPIRED = 1_000;

  private static final int EXPIRED_AT_ONCE = 100;

  /**
   * How many items one commit returns, unless a single order has more: it must fit into one packet
   * of MariaDB or MySQL.
   */
  private static final int MAX_ITEMS = 1_000;

  /** How often to search again after others have expired all orders that were found. */
  private static final int MAX_LOOKS = 100;

  private final Duration unpaidFor;

  private final boolean repayments;
  private final boolean sharesRefunds;

  public EngineOrders(
      CommandGateway gateway, Duration unpaidFor, boolean repayments, boolean sharesRefunds) {
    super(gateway, null);
    this.repayments = repayments;
    this.sharesRefunds = sharesRefunds;
    this.unpaidFor = unpaidFor;
  }

  @Override
  public Outcome<Order> checkout(Checkout checkout) {
    return gateway.run(placing(checkout, null));
  }

  @Override
  public Outcome<Order> checkout(Checkout checkout, String key) {
    return gateway.run(placing(checkout, null), Require.key(key));
  }

  @Override
  public CompletionStage<Outcome<Order>> checkoutAsync(Checkout checkout) {
    return gateway.submit(placing(checkout, null));
  }

  @Override
  public CompletionStage<Outcome<Order>> checkoutAsync(Checkout checkout, String key) {
    return gateway.submit(placing(checkout, null), Require.key(key));
  }

  @Override
  public Outcome<Order> place(Checkout checkout) {
    return gateway.run(placing(checkout));
  }

  @Override
  public Outcome<Order> place(Checkout checkout, String key) {
    return gateway.run(placing(checkout), Require.key(key));
  }

  private PlaceOrder placing(Checkout checkout) {
    Duration own = Require.present("checkout", checkout).payWithin();
    return placing(checkout, own == null ? unpaidFor : own);
  }

  private PlaceOrder placing(Checkout checkout, @Nullable Duration unpaidFor) {
    Require.positive("items", Require.present("checkout", checkout).items().size());
    return new PlaceOrder(checkout, unpaidFor, sharesRefunds);
  }

  @Override
  public Outcome<Order> confirmPayment(OrderId orderId, String reference) {
    return confirm(orderId, reference, null);
  }

  @Override
  public Outcome<Order> confirmPayment(OrderId orderId, String reference, Money amount) {
    Require.notNegative("amount", Require.present("amount", amount).amount());
    return confirm(orderId, reference, amount);
  }

  private Outcome<Order> confirm(OrderId orderId, String reference, @Nullable Money amount) {
    Require.text("reference", reference, Require.TEXT);
    return run(
        orderId,
        ConfirmPayment.KIND,
        (order, scope) -> new ConfirmPayment(order, reference, amount, repayments),
        null);
  }

  @Override
  public Outcome<Order> reportPayment(OrderId orderId, String reference, Money amount) {
    Require.text("reference", reference, Require.TEXT);
    Require.notNegative("amount", Require.present("amount", amount).amount());
    if (!repayments) {
      throw new IllegalStateException(
          "the engine must remember what has to go back: build it with repayments(true)");
    }
    return run(
        orderId,
        ReportPayment.KIND,
        (order, scope) -> new ReportPayment(order, reference, amount.amount()),
        null);
  }

  @Override
  public Outcome<Refund> refundItems(OrderId orderId, List<ReturnedItem> items) {
    return refund(orderId, returned(items), null);
  }

  @Override
  public Outcome<Refund> refundItems(OrderId orderId, List<ReturnedItem> items, String key) {
    return refund(orderId, returned(items), Require.key(key));
  }

  private Outcome<Refund> refund(OrderId orderId, List<ReturnedItem> items, @Nullable String key) {
    return run(orderId, RefundItems.KIND, (order, scope) -> new RefundItems(order, items), key);
  }

  @Override
  public Outcome<Refund> refund(OrderId orderId, Money amount) {
    return refundMoney(orderId, positive(amount), null);
  }

  @Override
  public Outcome<Refund> refund(OrderId orderId, Money amount, String key) {
    return refundMoney(orderId, positive(amount), Require.key(key));
  }

  private Outcome<Refund> refundMoney(OrderId orderId, Money amount, @Nullable String key) {
    return run(orderId, RefundMoney.KIND, (order, scope) -> new RefundMoney(order, amount), key);
  }

  private static Money positive(Money amount) {
    Require.positive("amount", Require.present("amount", amount).amount());
    return amount;
  }

  private static List<ReturnedItem> returned(List<ReturnedItem> items) {
    Require.within(1, Checkout.MAX_ITEMS, "items", Require.present("items", items).size());
    items.forEach(item -> Require.present("items", item));
    return List.copyOf(items);
  }

  @Override
  public Outcome<Order> cancelUnpaid(OrderId orderId) {
    return cancel(orderId, Reach.UNPAID);
  }

  @Override
  public Outcome<Order> returnUnpaid(OrderId orderId) {
    return cancel(orderId, Reach.REFUSED);
  }

  private Outcome<Order> cancel(OrderId orderId, Reach reach) {
    return run(
        orderId, CancelOrder.KIND, (order, scope) -> new CancelOrder(order, scope, reach), null);
  }

  @Override
  public Outcome<Order> acceptUnpaid(OrderId orderId) {
    return run(orderId, AcceptUnpaid.KIND, (order, scope) -> new AcceptUnpaid(order.rows()), null);
  }

  @Override
  public Outcome<Order> ship(OrderId orderId) {
    return run(orderId, ShipOrder.KIND, (order, scope) -> new ShipOrder(order.rows()), null);
  }

  @Override
  public Outcome<Order> returnCoupon(OrderId orderId) {
    return run(orderId, ReturnCoupon.KIND, (order, scope) -> new ReturnCoupon(order.rows()), null);
  }

  @Override
  public int expireUnpaid(int max) {
    Require.within(1, MAX_EXPIRED, "max", max);
    Set<Long> broken = new LinkedHashSet<>();
    int expired = 0;
    int more;
    int known;
    do {
      known = broken.size();
      more = expireAtOnce(Math.min(max - expired, EXPIRED_AT_ONCE), broken);
      expired += more;
    } while ((more == EXPIRED_AT_ONCE || broken.size() > known)
        && expired < max
        && !gateway.isJoined());
    if (!broken.isEmpty()) {
      LOGGER.log(
          Level.WARNING,
          "these unpaid orders cannot expire, because an option or a coupon of theirs is gone, or"
              + " the balance cannot hold their money: {0}",
          broken);
    }
    return expired;
  }

  private int expireAtOnce(int most, Set<Long> broken) {
    int expired = 0;
    for (int look = 0; look < MAX_LOOKS && expired == 0; look++) {
      List<KnownOrder> over =
          gateway.read(queries -> over(most, broken, queries), gateway.deadline());
      if (over.isEmpty()) {
        return 0;
      }
      for (int done = 0; done < over.size(); ) {
        List<KnownOrder> batch = first(over.subList(done, over.size()));
        done += batch.size();
        ExpireOrders.Result result = gateway.run(expiring(batch)).orElseThrow();
        expired += result.expired();
        broken.addAll(result.broken());
      }
    }
    return expired;
  }

  private static Command<ExpireOrders.Result> expiring(List<KnownOrder> orders) {
    return new OnKnownOrders<>(
        orders,
        new ExpireOrders(orders),
        queries -> expiring(orders.stream().map(order -> order.readAgain(queries)).toList()));
  }

  /** Returns expired orders, except those that cannot be cancelled. */
  private List<KnownOrder> over(int most, Set<Long> broken, StoreQueries queries) {
    return queries.expiredOrders(gateway.now(), most + broken.size()).stream()
        .filter(order -> !broken.contains(order.order().id()))
        .limit(most)
        .map(order -> KnownOrder.of(order, queries))
        .toList();
  }

  /** The first of these orders, as many as one commit can cancel. */
  private static List<KnownOrder> first(List<KnownOrder> orders) {
    int count = 1;
    int items = items(orders.get(0));
    while (count < orders.size() && items <= MAX_ITEMS - items(orders.get(count))) {
      items += items(orders.get(count++));
    }
    return orders.subList(0, count);
  }

  private static int items(KnownOrder order) {
    return order.rows().items().size();
  }

  @Override
  public Optional<Order> findByExternalId(String externalId) {
    Optional<OrderRow> row = gateway.findByExternalId(Table.ORDERS, externalId, found -> found);
    return row.flatMap(found -> find(OrderId.of(found.id())));
  }

  @Override
  public Optional<Order> findByPaymentReference(String reference) {
    Require.text("reference", reference, Require.TEXT);
    return gateway.find(
        queries -> {
          OutsidePaymentRow payment = queries.find(Table.OUTSIDE_PAYMENTS.key(reference));
          return payment == null || payment.isRefused() ? null : queries.order(payment.orderId());
        },
        FromRows::order);
  }

  @Override
  public Page<Order> page(OrderStatus status, PageRequest request) {
    Require.present("status", status);
    return gateway.page(
        request,
        (queries, keyset) -> queries.orders(status, keyset),
        rows -> CommandGateway.position(rows.order()),
        FromRows::order);
  }

  @Override
  public UserOrders forUser(UserId userId) {
    return new EngineUserOrders(gateway, Require.present("userId", userId));
  }
}
