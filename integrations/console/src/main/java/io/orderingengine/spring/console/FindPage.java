package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds entities by id, external id or payment reference. Also finds customers, products and
 * coupons by part of their name.
 */
record FindPage(OrderingEngine engine, BoundedReads reads) implements ConsolePage {
  static final int LONGEST = 255;

  /**
   * The value of the request parameter {@code of} that selects a search by name or email address. All other values are {@link EntityType} codes.
   */
  private static final String NAME = "name";

  private static final int FEW = 20;
  private static final int MANY = 500;

  /** The maximum number of products or coupons that a search by name scans. */
  static final int MAX_READ = 50_000;

  /**
   * Matches an order number with a hash sign, such as #123.
   */
  private static final String NUMBER = "#\\s*(\\d+)";

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> found(context), context);
  }

  private Html found(PageContext context) {
    String written = context.parameter("q");
    String wanted = written.replaceFirst(NUMBER, "$1");
    if (wanted.isEmpty()
        || wanted.length() > LONGEST
        || wanted.chars().anyMatch(Character::isISOControl)) {
      return tag("p", context.say(Message.SEARCHABLE));
    }
    var details = new Details(engine, context);
    String only = written.equals(wanted) ? context.parameter("of") : EntityType.ORDER.code;
    if (only.equals(NAME)) {
      return byName(wanted, context, details);
    }
    List<Html> found =
        Arrays.stream(EntityType.values())
            .filter(type -> only.isEmpty() || only.equals(type.code))
            .flatMap(type -> found(type, wanted, only.isEmpty(), details))
            .distinct()
            .toList();
    if (!only.isEmpty()) {
      return found.isEmpty() ? nothing(context) : tag("div", found);
    }
    return found.isEmpty()
        ? byName(wanted, context, details)
        : tag("div", found, namesToo(wanted, context));
  }

  /**
   * Returns a link that repeats the search by name, which is slower than a search by id.
   */
  private static Html namesToo(String wanted, PageContext context) {
    String address = "find?of=" + NAME + "&q=" + URLEncoder.encode(wanted, StandardCharsets.UTF_8);
    return new LocalizedHtml(context).link(address, Message.NAMES_TOO);
  }

  private Html byName(String wanted, PageContext context, Details details) {
    int limit = context.parameter("all").isEmpty() ? FEW : MANY;
    List<User> users = engine.users().search(wanted, limit);
    List<Product> products = named(wanted, engine.catalog()::page, Details::name);
    List<Coupon> coupons = named(wanted, engine.coupons()::page, Details::name);
    int all = users.size() + products.size() + coupons.size();
    if (all < 2) {
      return Stream.of(
              users.stream().map(details::of),
              products.stream().map(details::of),
              coupons.stream().map(details::of))
          .flatMap(Function.identity())
          .findFirst()
          .orElseGet(() -> nothing(context));
    }
    var html = new LocalizedHtml(context);
    return tag(
        "div",
        users.isEmpty() ? null : customers(users, limit, wanted, html),
        links(html, Message.PRODUCTS, products, LocalizedHtml::link),
        links(html, Message.COUPONS, coupons, LocalizedHtml::link));
  }

  private static <T> @Nullable Html links(
      LocalizedHtml html, Message title, List<T> found, Function<T, Html> link) {
    return found.isEmpty()
        ? null
        : html.section(
            title, tag("span", Map.of("class", "links"), found.stream().map(link).toList()));
  }

  /**
   * Returns the newest entities whose name contains the search text, ignoring case.
   */
  private static <T> List<T> named(
      String wanted, Function<PageRequest, Page<T>> list, Function<T, String> name) {
    String text = wanted.toLowerCase(Locale.ROOT);
    return Page.stream(PageRequest.newestFirst(PageRequest.MAX_SIZE), list)
        .limit(MAX_READ)
        .filter(each -> name.apply(each).toLowerCase(Locale.ROOT).contains(text))
        .limit(FEW)
        .toList();
  }

  private static Html customers(List<User> users, int limit, String wanted, LocalizedHtml html) {
    return html.section(
        Message.CUSTOMERS,
        html.table(
            List.of(Message.NAME, Message.EMAIL, Message.EXTERNAL_ID, Message.CREATED),
            users.stream().map(FindPage::row).toList()),
        users.size() < limit
            ? null
            : limit == FEW
                ? html.link(
                    LocalizedHtml.address("find", Map.of("of", NAME, "q", wanted), "all", "true"),
                    Message.MORE)
                : Html.note("hint", html.context().say(Message.MORE_CUSTOMERS, MANY)));
  }

  private static List<@Nullable Object> row(User user) {
    return Arrays.asList(
        LocalizedHtml.link(EntityType.CUSTOMER, user.id().value(), user.name()),
        user.email(),
        user.externalId(),
        user.createdAt());
  }

  private static Html nothing(PageContext context) {
    return tag(
        "div",
        tag("p", context.say(Message.NOTHING_FOUND)),
        Html.note("hint", context.say(Message.SEARCHABLE)));
  }

  /**
   * Finds entities of one type by id, and optionally by external id. Returns both entities if the search text is one entity's id and another's external id.
   */
  private Stream<Html> found(EntityType type, String wanted, boolean byAnyId, Details details) {
    Optional<Html> own = id(wanted).flatMap(id -> byId(type, id, details));
    Optional<Html> other = byAnyId ? byOtherId(type, wanted, details) : Optional.empty();
    return Stream.of(own, other).flatMap(Optional::stream);
  }

  private static Optional<Long> id(String wanted) {
    try {
      return Optional.of(Long.valueOf(wanted)).filter(id -> id > 0);
    } catch (NumberFormatException text) {
      return Optional.empty();
    }
  }

  private Optional<Html> byId(EntityType type, long id, Details details) {
    return switch (type) {
      case ORDER -> engine.orders().find(OrderId.of(id)).map(details::of);
      case CUSTOMER -> engine.users().find(UserId.of(id)).map(details::of);
      case PRODUCT -> engine.catalog().find(ProductId.of(id)).map(details::of);
      case OPTION -> engine.catalog().findOption(ProductOptionId.of(id)).map(details::of);
      case COUPON -> engine.coupons().find(CouponId.of(id)).map(details::of);
      case ISSUED_COUPON -> engine.coupons().findIssued(IssuedCouponId.of(id)).map(details::of);
    };
  }

  private Optional<Html> byOtherId(EntityType type, String id, Details details) {
    return switch (type) {
      case ORDER ->
          engine
              .orders()
              .findByExternalId(id)
              .or(() -> engine.orders().findByPaymentReference(id))
              .or(() -> DeprecatedPayments.byRejectedPayment(engine, id))
              .map(details::of);
      case CUSTOMER -> engine.users().findByExternalId(id).map(details::of);
      case PRODUCT -> engine.catalog().findByExternalId(id).map(details::of);
      case OPTION -> engine.catalog().findOptionByExternalId(id).map(details::of);
      case COUPON -> engine.coupons().findByExternalId(id).map(details::of);
      case ISSUED_COUPON -> Optional.empty();
    };
  }
}
