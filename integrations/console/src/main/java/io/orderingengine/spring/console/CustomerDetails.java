package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A customer with orders, balance and coupons. */
record CustomerDetails(OrderingEngine engine, LocalizedHtml html) {
  /** A small page size, so that the balance history below is easy to reach on a phone. */
  private static final PageRequest NEWEST = PageRequest.newestFirst(8);

  Html of(User user) {
    String here = EntityType.CUSTOMER.address(user.id().value());
    return tag(
        "div",
        html.section(
            Message.CUSTOMER,
            html.facts(
                Message.ID, "" + user.id(),
                Message.NAME, user.name(),
                Message.EMAIL, user.email(),
                Message.EXTERNAL_ID, user.externalId(),
                Message.BALANCE, balance(user),
                Message.CREATED, user.createdAt())),
        orders(user, here + "&orders="),
        new RunningBalance(engine, html).of(user.id(), here),
        coupons(user, here + "&coupons="));
  }

  private @Nullable Money balance(User user) {
    return engine.balances().find(user.id()).map(Balance::amount).orElse(null);
  }

  private Html orders(User user, String more) {
    Page<Order> orders =
        engine.orders().page(OrderQuery.all().ofUser(user.id()), html.request("orders", NEWEST));
    return html.section(
        Message.ORDERS,
        html.table(
            List.of(
                Message.ORDER,
                Message.STATUS,
                Message.TOTAL,
                Message.REFUNDED,
                Message.REFUND_PENDING,
                Message.CREATED),
            orders.items().stream()
                .map(order -> row(OrderHistory.read(engine, html, order)))
                .toList()),
        html.more(more, orders));
  }

  private static List<@Nullable Object> row(OrderHistory history) {
    Order order = history.order();
    return Arrays.asList(
        LocalizedHtml.link(EntityType.ORDER, order.id().value()),
        order.state(),
        order.paymentAmount(),
        OrderDetails.ifAny(history.refunded()),
        OrderDetails.ifAny(history.owed()),
        order.createdAt());
  }

  private Html coupons(User user, String more) {
    Page<IssuedCoupon> coupons =
        engine.coupons().issuedTo(user.id(), html.request("coupons", NEWEST));
    return html.section(
        Message.COUPONS,
        html.table(
            List.of(Message.COUPON, Message.STATUS, Message.EXPIRES, Message.CREATED),
            coupons.items().stream().map(CustomerDetails::row).toList()),
        html.more(more, coupons));
  }

  private static List<@Nullable Object> row(IssuedCoupon coupon) {
    return Arrays.asList(
        LocalizedHtml.link(EntityType.COUPON, coupon.couponId().value()),
        coupon.status(),
        coupon.expiresAt(),
        coupon.createdAt());
  }
}
