package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.Repayment;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A customer with orders, balance and coupons. */
@SuppressWarnings("deprecation") // also serves shops that use the deprecated payment calls
record CustomerDetails(OrderingEngine engine, LocalizedHtml html) {
  /** A small page size, so that the balance history below is easy to reach on a phone. */
  private static final PageRequest NEWEST = PageRequest.newestFirst(8);

  Html of(User user) {
    String here = "find?of=" + EntityType.CUSTOMER.code + "&q=" + user.id();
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
    Page<Order> orders = engine.orders().forUser(user.id()).page(html.request("orders", NEWEST));
    return html.section(
        Message.ORDERS,
        html.table(
            List.of(
                Message.ORDER,
                Message.STATUS,
                Message.TOTAL,
                Message.REFUNDED,
                Message.STILL_OWED,
                Message.CREATED),
            orders.items().stream()
                .map(order -> row(order, OrderDetails.repayments(engine, order)))
                .toList()),
        html.more(more, orders));
  }

  private static List<@Nullable Object> row(Order order, List<Repayment> repayments) {
    return Arrays.asList(
        LocalizedHtml.link(EntityType.ORDER, order.id().value()),
        OrderDetails.status(order),
        order.paymentAmount(),
        OrderDetails.ifAny(OrderDetails.back(order, repayments)),
        OrderDetails.ifAny(OrderDetails.owed(repayments)),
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
