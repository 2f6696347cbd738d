package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponTerms;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the coupons by name. */
record CouponsPage(OrderingEngine engine, PageReadLimiter reads, Clock clock)
    implements ConsolePage {
  private static final List<Message> COLUMNS =
      List.of(Message.COUPON, Message.STATUS, Message.DISCOUNT, Message.LEFT, Message.EXPIRES);

  @Override
  public Html content(PageContext context) {
    var list = new NameSortedList<Coupon>("coupons", engine.coupons()::page, EntityDetails::name);
    return reads.read(
        () -> list.html(context, Message.COUPONS, COLUMNS, coupon -> row(coupon, context)),
        PageReadLimiter.SCAN_TIMEOUT,
        context);
  }

  private List<@Nullable Object> row(Coupon coupon, PageContext context) {
    CouponTerms terms = coupon.terms();
    return Arrays.asList(
        LocalizedHtml.link(coupon),
        new CouponDetails(engine, new LocalizedHtml(context), clock).status(coupon),
        terms.percent() > 0 ? terms.percent() + " %" : terms.amount(),
        CouponDetails.remainingQuantity(coupon),
        CouponDetails.endDate(coupon));
  }
}
