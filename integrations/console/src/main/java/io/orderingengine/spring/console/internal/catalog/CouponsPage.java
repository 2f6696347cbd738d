package io.orderingengine.spring.console.internal.catalog;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.SearchText;
import java.text.Collator;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lists the coupons by name. The engine lists them only by time, so the page sorts them in memory.
 */
public record CouponsPage(OrderingEngine engine, PageReadLimiter reads, Clock clock)
    implements ConsolePage {
  private static final int PAGE_SIZE = 50;
  private static final List<Message> COLUMNS =
      List.of(Message.COUPON, Message.STATUS, Message.DISCOUNT, Message.LEFT, Message.EXPIRES);

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> list(context), PageReadLimiter.SCAN_TIMEOUT, context);
  }

  private Html list(PageContext context) {
    var html = new LocalizedHtml(context);
    List<Coupon> all =
        Page.stream(PageRequest.newestFirst(PageRequest.MAX_SIZE), engine.coupons()::page)
            .limit(PageReadLimiter.MAX_SCANNED)
            .toList();
    List<Coupon> found = sorted(all, context);
    long start = Math.min(Math.max(0, context.number("start")), found.size());
    String next =
        Addresses.of("coupons", context.parameters("name"), "start", "" + (start + PAGE_SIZE));
    return html.section(
        Message.COUPONS,
        html.filter("coupons", html.field("name", Message.NAME, "")),
        all.size() < PageReadLimiter.MAX_SCANNED
            ? null
            : Html.note(
                "notice", context.translate(Message.NEWEST_ONLY, PageReadLimiter.MAX_SCANNED)),
        html.table(
            COLUMNS,
            found.stream().skip(start).limit(PAGE_SIZE).map(each -> row(each, context)).toList()),
        start + PAGE_SIZE < found.size() ? html.link(next, Message.MORE) : null);
  }

  private static List<Coupon> sorted(List<Coupon> all, PageContext context) {
    String query = SearchText.foldName(context.parameter("name"));
    Collator alphabet = Collator.getInstance(context.language());
    return all.stream()
        .filter(each -> SearchText.foldName(Names.of(each)).contains(query))
        .map(each -> Map.entry(alphabet.getCollationKey(Names.of(each)), each))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .toList();
  }

  private List<@Nullable Object> row(Coupon coupon, PageContext context) {
    CouponTerms terms = coupon.terms();
    return Arrays.asList(
        Links.to(coupon),
        new CouponView(engine, new LocalizedHtml(context), clock).status(coupon),
        terms.percent() > 0 ? terms.percent() + " %" : terms.amount(),
        CouponView.remainingQuantity(coupon),
        CouponView.endDate(coupon));
  }
}
