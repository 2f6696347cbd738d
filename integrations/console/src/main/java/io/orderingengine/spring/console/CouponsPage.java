package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponTerms;
import java.time.Clock;
import java.time.Instant;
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
        status(coupon, context),
        terms.percent() > 0 ? terms.percent() + " %" : terms.amount(),
        EntityDetails.remainingQuantity(coupon),
        coupon.usableUntil());
  }

  private Html status(Coupon coupon, PageContext context) {
    if (hasPassed(coupon.usableUntil())) {
      return StatusBadge.CLOSED.of(Message.COUPON_ENDED, context);
    } else if (coupon.remaining() == 0 || hasPassed(coupon.issueUntil())) {
      return StatusBadge.NOTICE.of(Message.COUPON_CLOSED, context);
    }
    return coupon.issueFrom() == null || hasPassed(coupon.issueFrom())
        ? StatusBadge.GOOD.of(Message.COUPON_ACTIVE, context)
        : StatusBadge.OPEN.of(Message.COUPON_SCHEDULED, context);
  }

  private boolean hasPassed(@Nullable Instant time) {
    return time != null && !time.isAfter(clock.instant());
  }
}
