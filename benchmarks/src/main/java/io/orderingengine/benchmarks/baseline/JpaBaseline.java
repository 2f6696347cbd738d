package io.orderingengine.benchmarks.baseline;

import static jakarta.persistence.LockModeType.PESSIMISTIC_WRITE;

import io.orderingengine.benchmarks.baseline.JpaEntities.Balance;
import io.orderingengine.benchmarks.baseline.JpaEntities.CommandKey;
import io.orderingengine.benchmarks.baseline.JpaEntities.CommandKeyId;
import io.orderingengine.benchmarks.baseline.JpaEntities.Coupon;
import io.orderingengine.benchmarks.baseline.JpaEntities.IssuedCoupon;
import io.orderingengine.benchmarks.baseline.JpaEntities.OpenPayment;
import io.orderingengine.benchmarks.baseline.JpaEntities.Order;
import io.orderingengine.benchmarks.baseline.JpaEntities.OrderItem;
import io.orderingengine.benchmarks.baseline.JpaEntities.Payment;
import io.orderingengine.benchmarks.baseline.JpaEntities.ProductDetails;
import io.orderingengine.benchmarks.baseline.JpaEntities.Shipment;
import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.OrderPage;
import io.orderingengine.benchmarks.shop.ProductView;
import io.orderingengine.benchmarks.shop.SimulatedApplicationTransaction;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.jpa.HibernatePersistenceConfiguration;

/**
 * The Hibernate ORM baseline, written like a typical Spring service. Entities are loaded with
 * pessimistic locks and modified as objects; inserts and updates are ordered and batched.
 *
 * <p>The lock on a user's balance also protects the user's coupons. SKUs are first read without a
 * lock, and are locked as late as possible, in id order. Only the rows that reference the SKUs are
 * written after that.
 */
public final class JpaBaseline extends RetryingBaseline {
  private static final String COUPON =
      """
      SELECT i, c.discountPrice FROM ordering_issued_coupon i JOIN ordering_coupon c ON c.id = i.couponId
      WHERE i.id = :id AND i.userId = :user AND i.status = 'ISSUED' AND i.expiredAt > :now""";

  private static final String PRICES =
      """
      SELECT d.price, d.stock FROM ordering_product_details d
      WHERE d.id IN :ids AND d.onSale ORDER BY d.id""";

  private static final String SKUS =
      "FROM ordering_product_details d WHERE d.id IN :ids ORDER BY d.id";

  private static final String ITEMS =
      "FROM ordering_order_item i WHERE i.orderId = :id ORDER BY i.productDetailId";

  private static final String OPEN_PAYMENT =
      "FROM ordering_open_payment p WHERE p.reference = :reference";

  static {
    // Route Hibernate's log through SLF4J, to keep it off the terminal.
    System.setProperty("org.jboss.logging.provider", "slf4j");
  }

  private final EntityManagerFactory factory;

  public JpaBaseline(DataSource pool, boolean isAutoCommit) {
    factory =
        new HibernatePersistenceConfiguration("shop")
            .managedClasses(JpaEntities.class.getDeclaredClasses())
            .property(
                AvailableSettings.PHYSICAL_NAMING_STRATEGY,
                new PhysicalNamingStrategySnakeCaseImpl())
            .property(AvailableSettings.JAKARTA_NON_JTA_DATASOURCE, pool)
            .property(AvailableSettings.CONNECTION_PROVIDER_DISABLES_AUTOCOMMIT, !isAutoCommit)
            .property(AvailableSettings.STATEMENT_BATCH_SIZE, 50)
            .property(AvailableSettings.ORDER_INSERTS, true)
            .property(AvailableSettings.ORDER_UPDATES, true)
            .property(AvailableSettings.IN_CLAUSE_PARAMETER_PADDING, true)
            .property(AvailableSettings.JDBC_TIME_ZONE, "UTC")
            .createEntityManagerFactory();
  }

  @Override
  long checkout(Cart cart, String digest, boolean isRetry) {
    return factory.callInTransaction(
        entities -> {
          var key = new CommandKeyId(cart.user(), "order", cart.key());
          CommandKey existing = isRetry ? entities.find(CommandKey.class, key) : null;
          if (existing != null) {
            BusinessRuleException.unless(
                existing.content.equals(digest), "the key is another cart's");
            return existing.resultId;
          }
          return place(entities, cart, digest, /* usesBalance= */ true).id;
        });
  }

  @Override
  public long checkoutInTransaction(Cart cart, Duration holdTime) {
    return factory.callInTransaction(
        entities -> {
          var shipment = new Shipment();
          shipment.orderId = place(entities, cart, cart.digest(), /* usesBalance= */ true).id;
          entities.persist(shipment);
          SimulatedApplicationTransaction.park(holdTime);
          return shipment.orderId;
        });
  }

  @Override
  public long placeAndPay(Cart cart) {
    PricedOrder placed = placeUnpaid(cart);
    factory.runInTransaction(entities -> pay(entities, placed));
    return placed.id;
  }

  @Override
  public long placeOpenAndPay(Cart cart) {
    PricedOrder placed = placeUnpaid(cart);
    String reference = "card-" + placed.id;
    factory.runInTransaction(
        entities ->
            entities.persist(
                JpaEntities.openPayment(entities.find(Order.class, placed.id), reference)));
    factory.runInTransaction(
        entities -> {
          OpenPayment open =
              entities
                  .createQuery(OPEN_PAYMENT, OpenPayment.class)
                  .setParameter("reference", reference)
                  .getSingleResult();
          pay(entities, placed);
          open.checkAt = null;
          open.modifiedAt = Instant.now();
        });
    return placed.id;
  }

  private PricedOrder placeUnpaid(Cart cart) {
    return factory.callInTransaction(
        entities -> place(entities, cart, cart.digest(), /* usesBalance= */ false));
  }

  private static void pay(EntityManager entities, PricedOrder placed) {
    Order order = changeStatus(entities, placed.id, "PLACED", "PAID");
    BusinessRuleException.unless(order.paymentAmount == placed.paid, "the amount differs");
    Payment payment = changePayment(entities, order, "PAID");
    payment.paidAt = order.modifiedAt;
    payment.reference = "card-" + order.id;
    entities.persist(JpaEntities.providerPayment(payment));
  }

  @Override
  public ProductView viewProduct(long product) {
    return factory.callInTransaction(entities -> JpaStorefront.product(entities, product));
  }

  @Override
  public long quote(Cart cart) {
    return factory.callInTransaction(entities -> JpaStorefront.quote(entities, cart));
  }

  @Override
  public OrderPage orderPage(long user, long order) {
    return factory.callInTransaction(entities -> JpaOrderPage.read(entities, user, order));
  }

  @Override
  public void ship(long id, String trackingNumber) {
    factory.runInTransaction(
        entities -> {
          Order order = entities.find(Order.class, id, PESSIMISTIC_WRITE);
          BusinessRuleException.unless(
              order.status.equals("PAID") && order.shippedAt == null,
              "the order cannot be shipped");
          List<OrderItem> items = items(entities, order);
          order.version++;
          order.modifiedAt = Instant.now();
          order.shippedAt = order.modifiedAt;
          for (OrderItem item : items) {
            item.shipped = item.quantity;
            item.modifiedAt = order.modifiedAt;
          }
          JpaEntities.parcel(order, items, trackingNumber).forEach(entities::persist);
        });
  }

  @Override
  public long cancel(long id) {
    factory.runInTransaction(
        entities -> {
          Order order = changeStatus(entities, id, "PAID", "CANCELLED");
          changePayment(entities, order, "REFUNDED");
          Balance balance = entities.find(Balance.class, order.userId, PESSIMISTIC_WRITE);
          balance.balance += order.paymentAmount;
          balance.modifiedAt = order.modifiedAt;
          IssuedCoupon issued = entities.find(IssuedCoupon.class, order.issuedCouponId);
          issued.status = "ISSUED";
          issued.usedAt = null;
          entities.persist(JpaEntities.refund(order));
          restock(entities, order);
        });
    return id;
  }

  @Override
  public long issueCoupon(long couponId, long user) {
    long id = newIds(1);
    factory.runInTransaction(
        entities -> {
          Coupon coupon = entities.find(Coupon.class, couponId, PESSIMISTIC_WRITE);
          BusinessRuleException.unless(coupon.quantity > 0, "no coupon is left");
          coupon.quantity--;
          coupon.modifiedAt = Instant.now();
          JpaEntities.issue(coupon, id, user).forEach(entities::persist);
        });
    return id;
  }

  /**
   * Checks the stock with a single query, without taking locks or looking up the idempotency key.
   */
  @Override
  public boolean isSoldOut(Cart cart) {
    try {
      factory.runInTransaction(entities -> prices(entities, cart));
      return false;
    } catch (BusinessRuleException refused) {
      return JdbcBaseline.OUT_OF_STOCK.equals(refused.getMessage());
    }
  }

  private PricedOrder place(EntityManager entities, Cart cart, String digest, boolean usesBalance) {
    Balance balance = entities.find(Balance.class, cart.user(), PESSIMISTIC_WRITE);
    Object[] coupon =
        entities
            .createQuery(COUPON, Object[].class)
            .setParameter("id", cart.coupon())
            .setParameter("user", cart.user())
            .setParameter("now", Instant.now())
            .getSingleResultOrNull();
    BusinessRuleException.unless(balance != null && coupon != null, "no such user or coupon");
    long[] prices = prices(entities, cart);
    var order = new PricedOrder(cart, newId(cart), prices, balance.balance, (long) coupon[1]);
    if (usesBalance) {
      balance.balance -= order.paid;
      balance.modifiedAt = order.time;
    }
    var issued = (IssuedCoupon) coupon[0];
    issued.status = "USED";
    issued.usedAt = order.time;
    JpaEntities.order(order, digest, usesBalance).forEach(entities::persist);
    if (cart.address() != null) {
      entities.persist(JpaEntities.address(order.id, cart.address()));
    }
    takeUnits(entities, order);
    JpaEntities.items(order).forEach(entities::persist);
    return order;
  }

  private static Order changeStatus(EntityManager entities, long id, String from, String to) {
    Order order = entities.find(Order.class, id, PESSIMISTIC_WRITE);
    BusinessRuleException.unless(order.status.equals(from), "the order has another status");
    order.status = to;
    order.version++;
    order.modifiedAt = Instant.now();
    entities.persist(JpaEntities.event(order));
    return order;
  }

  private static Payment changePayment(EntityManager entities, Order order, String status) {
    Payment payment = entities.find(Payment.class, order.id);
    payment.status = status;
    payment.modifiedAt = order.modifiedAt;
    return payment;
  }

  private static List<OrderItem> items(EntityManager entities, Order order) {
    return entities
        .createQuery(ITEMS, OrderItem.class)
        .setParameter("id", order.id)
        .getResultList();
  }

  private static void restock(EntityManager entities, Order order) {
    List<OrderItem> items = items(entities, order);
    List<ProductDetails> skus =
        flushAndLock(entities, items.stream().map(item -> item.productDetailId).toList());
    for (int i = 0; i < skus.size(); i++) {
      skus.get(i).stock += items.get(i).quantity;
      skus.get(i).modifiedAt = order.modifiedAt;
      entities.persist(JpaEntities.restock(items.get(i), order.modifiedAt));
    }
  }

  /**
   * Flushes pending writes and then locks the SKUs, so that the locks are held as briefly as
   * possible.
   */
  private static List<ProductDetails> flushAndLock(EntityManager entities, List<Long> skus) {
    entities.flush();
    return entities
        .createQuery(SKUS, ProductDetails.class)
        .setParameter("ids", skus)
        .setLockMode(PESSIMISTIC_WRITE)
        .getResultList();
  }

  private static List<Long> skus(Cart cart) {
    return cart.lines().stream().map(Cart.Line::sku).toList();
  }

  private static long[] prices(EntityManager entities, Cart cart) {
    List<Object[]> skus =
        entities
            .createQuery(PRICES, Object[].class)
            .setParameter("ids", skus(cart))
            .getResultList();
    BusinessRuleException.unless(skus.size() == cart.lines().size(), "a SKU is not for sale");
    for (int i = 0; i < skus.size(); i++) {
      long stock = (long) skus.get(i)[1];
      BusinessRuleException.unless(
          stock >= cart.lines().get(i).quantity(), JdbcBaseline.OUT_OF_STOCK);
    }
    return skus.stream().mapToLong(sku -> (long) sku[0]).toArray();
  }

  private static void takeUnits(EntityManager entities, PricedOrder order) {
    List<ProductDetails> skus = flushAndLock(entities, skus(order.cart));
    for (int i = 0; i < skus.size(); i++) {
      ProductDetails sku = skus.get(i);
      long quantity = order.cart.lines().get(i).quantity();
      if (!sku.onSale || sku.stock < quantity || sku.price != order.prices[i]) {
        throw new PersistenceException("a SKU has changed since");
      }
      sku.stock -= quantity;
      sku.modifiedAt = order.time;
    }
  }
}
