package io.orderingengine.spring.console.internal.web;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spring.console.internal.catalog.CouponView;
import io.orderingengine.spring.console.internal.catalog.ProductView;
import io.orderingengine.spring.console.internal.catalog.ProductsPage;
import io.orderingengine.spring.console.internal.customer.CustomerView;
import io.orderingengine.spring.console.internal.orderlist.OrdersPage;
import io.orderingengine.spring.console.internal.orderpage.OrderView;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds entities by id, external id, email address, payment reference or tracking number. Also
 * finds customers, products and coupons by part of their name.
 */
record SearchPage(OrderingEngine engine, PageReadLimiter reads, Clock clock)
    implements ConsolePage {
  static final int MAX_QUERY_LENGTH = 255;

  /**
   * The search type that finds entities by name or email address. The request parameter {@code of}
   * holds either this value or an {@link EntityType} code.
   */
  private static final String NAME = "name";

  private static final int DEFAULT_LIMIT = 20;
  private static final int EXTENDED_LIMIT = 500;

  /** Matches an order number with a hash sign, such as #123. */
  private static final String ORDER_NUMBER = "#\\s*(\\d+)";

  /** Matches an email address as mail programs copy it: after a name, or as a link. */
  private static final String PASTED_ADDRESS =
      "(?:[^<>]*<\\s*|(?i:mailto:))([^<>\\s]+@[^<>\\s]+)\\s*(?:>[,;]?)?";

  /** Renders each kind of entity that a search can find. */
  private record Views(OrderingEngine engine, LocalizedHtml html, Clock clock) {
    Html of(Order order) {
      return OrderView.of(engine, html, order);
    }

    Html of(User user) {
      return new CustomerView(engine, html).of(user);
    }

    Html of(Product product) {
      return new ProductView(engine, html).of(product);
    }

    Html of(ProductOption option) {
      return new ProductView(engine, html).of(option);
    }

    Html of(Coupon coupon) {
      return new CouponView(engine, html, clock).of(coupon);
    }

    Html of(IssuedCoupon coupon) {
      return new CouponView(engine, html, clock).of(coupon);
    }
  }

  @Override
  public Html content(PageContext context) {
    String input = context.parameter("q");
    String query = input.length() > MAX_QUERY_LENGTH ? "" : unwrapped(input);
    if (query.isEmpty() || query.chars().anyMatch(Character::isISOControl)) {
      return tag("p", context.translate(Message.SEARCHABLE));
    }
    var views = new Views(engine, new LocalizedHtml(context), clock);
    String only = input.matches(ORDER_NUMBER) ? EntityType.ORDER.code : context.parameter("of");
    Optional<Html> found =
        only.equals(NAME)
            ? Optional.empty()
            : reads.read(
                () -> byIds(query, only, context, views),
                Optional::of,
                PageReadLimiter.DEFAULT_TIMEOUT,
                context);
    return found.orElseGet(() -> byName(query, only.equals(NAME), context, views));
  }

  private static String unwrapped(String input) {
    return Stream.of(ORDER_NUMBER, PASTED_ADDRESS)
        .filter(input::matches)
        .findFirst()
        .map(pattern -> input.replaceFirst(pattern, "$1"))
        .orElse(input);
  }

  /** Returns nothing if the search should go on to the names. */
  private Optional<Html> byIds(String query, String only, PageContext context, Views views) {
    List<Html> found =
        Arrays.stream(EntityType.values())
            .filter(type -> only.isEmpty() || only.equals(type.code))
            .flatMap(type -> search(type, query, only.isEmpty(), context, views))
            .distinct()
            .toList();
    if (!only.isEmpty()) {
      return Optional.of(found.isEmpty() ? noResults(context) : tag("div", found));
    }
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(tag("div", found, searchByNameLink(query, context)));
  }

  /**
   * Returns a link that searches for the same text in names. A search by name is slower than a
   * search by id.
   */
  private static Html searchByNameLink(String query, PageContext context) {
    String address = "find?of=" + NAME + "&q=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
    return new LocalizedHtml(context).link(address, Message.NAMES_TOO);
  }

  /** The matches of one kind, or the reason why they are missing. */
  private record Matches<T>(List<T> found, @Nullable Html problem) {}

  private <T> Matches<T> matches(Supplier<List<T>> search, Duration timeout, PageContext context) {
    return reads.read(
        () -> new Matches<>(search.get(), null),
        problem -> new Matches<>(List.of(), problem),
        timeout,
        context);
  }

  /**
   * Reads each kind separately, so that a slow one costs only its own results.
   *
   * @param isPatient whether the operator has asked for names, and so waits for the customers even
   *     if something else was found
   */
  private Html byName(String query, boolean isPatient, PageContext context, Views views) {
    int limit = context.parameter("all").isEmpty() ? DEFAULT_LIMIT : EXTENDED_LIMIT;
    Duration scan = PageReadLimiter.SCAN_TIMEOUT;
    ProductQuery named = ProductsPage.containing(query).page(1, DEFAULT_LIMIT);
    Matches<Product> products =
        matches(() -> engine.catalog().search(named).products(), scan, context);
    Matches<Coupon> coupons = matches(() -> couponsNamed(query), scan, context);
    int others = products.found.size() + coupons.found.size();
    boolean waits = isPatient || others == 0;
    Matches<User> users =
        matches(
            () -> NameSearch.of(query).customers(engine.users(), limit),
            waits ? scan : PageReadLimiter.DEFAULT_TIMEOUT,
            context);
    if (others + users.found.size() < 2
        && Stream.of(users, products, coupons).allMatch(kind -> kind.problem == null)) {
      return reads.read(
          () ->
              Stream.of(
                      users.found.stream().map(views::of),
                      products.found.stream().map(views::of),
                      coupons.found.stream().map(views::of))
                  .flatMap(Function.identity())
                  .findFirst()
                  .orElseGet(() -> noResults(context)),
          context);
    }
    var html = new LocalizedHtml(context);
    return tag(
        "div",
        users.found.isEmpty() ? null : customers(users.found, limit, query, html),
        links(html, Message.PRODUCTS, products, Links::to),
        links(html, Message.COUPONS, coupons, Links::to),
        users.problem == null
            ? null
            : html.section(Message.CUSTOMERS, waits ? users.problem : unfinished(query, context)));
  }

  private static Html unfinished(String query, PageContext context) {
    String address = Addresses.of("find", Map.of("of", NAME, "q", query));
    return Html.note(
        "notice",
        List.of(
            context.translate(Message.CUSTOMERS_UNFINISHED),
            " ",
            new LocalizedHtml(context).link(address, Message.SEARCH_LONGER)));
  }

  private static <T> @Nullable Html links(
      LocalizedHtml html, Message title, Matches<T> matches, Function<T, Html> link) {
    if (matches.problem != null) {
      return html.section(title, matches.problem);
    }
    return matches.found.isEmpty()
        ? null
        : html.section(
            title,
            tag("span", Map.of("class", "links"), matches.found.stream().map(link).toList()));
  }

  /** Returns the newest coupons whose name contains all the words of the search text. */
  private List<Coupon> couponsNamed(String query) {
    var search = NameSearch.of(query);
    return Page.stream(PageRequest.newestFirst(PageRequest.MAX_SIZE), engine.coupons()::page)
        .limit(PageReadLimiter.MAX_SCANNED)
        .filter(each -> search.matches(Names.of(each)))
        .limit(DEFAULT_LIMIT)
        .toList();
  }

  private static Html customers(List<User> users, int limit, String query, LocalizedHtml html) {
    return html.section(
        Message.CUSTOMERS,
        html.table(
            List.of(Message.NAME, Message.EMAIL, Message.EXTERNAL_ID, Message.CREATED),
            users.stream().map(SearchPage::row).toList()),
        users.size() < limit
            ? null
            : limit == DEFAULT_LIMIT
                ? html.link(
                    Addresses.of("find", Map.of("of", NAME, "q", query), "all", "true"),
                    Message.MORE)
                : Html.note(
                    "hint", html.context().translate(Message.MORE_CUSTOMERS, EXTENDED_LIMIT)));
  }

  private static List<@Nullable Object> row(User user) {
    return Arrays.asList(
        Links.to(EntityType.CUSTOMER, user.id().value(), user.name()),
        user.email(),
        user.externalId(),
        user.createdAt());
  }

  private static Html noResults(PageContext context) {
    return tag(
        "div",
        tag("p", context.translate(Message.NOTHING_FOUND)),
        Html.note("hint", context.translate(Message.SEARCHABLE)));
  }

  /**
   * Finds entities of one type by id, and optionally by external id. Returns two results if the
   * search text matches the id of one entity and the external id of another.
   */
  private Stream<Html> search(
      EntityType type, String query, boolean byAnyId, PageContext context, Views views) {
    Optional<Html> own = id(query).flatMap(id -> byId(type, id, views));
    if (byAnyId) {
      return Stream.concat(own.stream(), byExternalId(type, query, context, views));
    }
    // A bank's reference can look like an order number with its hash sign.
    Optional<Order> holder =
        Optional.of(context.parameter("q"))
            .filter(input -> !input.equals(query))
            .flatMap(engine.payments()::findTransfer)
            .flatMap(transfer -> engine.orders().find(transfer.orderId()));
    return Stream.concat(own.stream(), holder.stream().map(views::of));
  }

  private static Optional<Long> id(String query) {
    try {
      return Optional.of(Long.valueOf(query)).filter(id -> id > 0);
    } catch (NumberFormatException text) {
      return Optional.empty();
    }
  }

  private Optional<Html> byId(EntityType type, long id, Views views) {
    return switch (type) {
      case ORDER -> engine.orders().find(OrderId.of(id)).map(views::of);
      case CUSTOMER -> engine.users().find(UserId.of(id)).map(views::of);
      case PRODUCT -> engine.catalog().find(ProductId.of(id)).map(views::of);
      case OPTION -> engine.catalog().findOption(ProductOptionId.of(id)).map(views::of);
      case COUPON -> engine.coupons().find(CouponId.of(id)).map(views::of);
      case ISSUED_COUPON -> engine.coupons().findIssued(IssuedCouponId.of(id)).map(views::of);
    };
  }

  private Stream<Html> byExternalId(EntityType type, String id, PageContext context, Views views) {
    return switch (type) {
      case ORDER ->
          Stream.concat(
              orders(id, context).stream().map(views::of), byTracking(id, context, views));
      case CUSTOMER ->
          Stream.concat(
              engine.users().searchByExternalId(id).stream().map(views::of), byEmail(id, views));
      case PRODUCT -> engine.catalog().searchByExternalId(id).stream().map(views::of);
      case OPTION -> engine.catalog().searchOptionsByExternalId(id).stream().map(views::of);
      case COUPON -> engine.coupons().searchByExternalId(id).stream().map(views::of);
      case ISSUED_COUPON -> Stream.empty();
    };
  }

  private Stream<Html> byEmail(String address, Views views) {
    List<User> users =
        address.indexOf('@') < 1 ? List.of() : engine.users().searchByEmail(address, DEFAULT_LIMIT);
    return users.size() < 2 ? users.stream().map(views::of) : ordersOf(users, address, views.html);
  }

  /** Lists the newest orders of customers who share an address, as a returning guest's do. */
  private Stream<Html> ordersOf(List<User> users, String address, LocalizedHtml html) {
    List<Order> orders =
        users.stream()
            .map(user -> OrderQuery.all().ofUser(user.id()))
            .flatMap(
                query ->
                    engine
                        .orders()
                        .page(query, PageRequest.newestFirst(DEFAULT_LIMIT))
                        .items()
                        .stream())
            .sorted(Comparator.comparing(Order::createdAt).reversed())
            .toList();
    boolean namesEveryone =
        users.size() < DEFAULT_LIMIT
            && orders.stream().map(Order::userId).distinct().count() == users.size();
    return Stream.of(
        orders.isEmpty()
            ? Html.NOTHING
            : html.section(Message.ORDERS, OrdersPage.table(engine, html, orders)),
        namesEveryone ? Html.NOTHING : customers(users, DEFAULT_LIMIT, address, html));
  }

  /** Prefers exact matches. A payment reference may have been stored with invisible spaces. */
  private List<Order> orders(String id, PageContext context) {
    Optional<String> pasted =
        Optional.of(context.parameters().getOrDefault("q", id).strip())
            .filter(text -> !text.equals(id) && text.length() <= MAX_QUERY_LENGTH);
    return pasted
        .flatMap(this::exactOrders)
        .or(() -> exactOrders(id))
        .orElseGet(() -> engine.orders().searchByExternalId(id));
  }

  /**
   * Returns the order that holds a transfer first. A transfer that was corrected to zero counts
   * only if nothing else matches.
   */
  private Optional<List<Order>> exactOrders(String id) {
    Optional<Transfer> transfer = engine.payments().findTransfer(id);
    // The payment id of a transfer that has moved still belongs to its first order.
    boolean isResolved = transfer.isPresent() && Transfer.isTransfer(id);
    Optional<Order> other =
        engine
            .orders()
            .findByExternalId(id)
            .or(() -> isResolved ? Optional.empty() : engine.orders().findByPaymentReference(id))
            .or(() -> engine.payments().findByOpenedPayment(id));
    Optional<Order> holder =
        transfer
            .filter(found -> found.amount().isPositive() || other.isEmpty())
            .flatMap(found -> engine.orders().find(found.orderId()));
    return Optional.of(Stream.concat(holder.stream(), other.stream()).toList())
        .filter(orders -> !orders.isEmpty());
  }

  private Stream<Html> byTracking(String number, PageContext context, Views views) {
    List<Order> orders = engine.orders().searchByShipmentReference(number, DEFAULT_LIMIT + 1);
    Stream<Html> shown = orders.stream().limit(DEFAULT_LIMIT).map(views::of);
    Html hint = Html.note("hint", context.translate(Message.MORE_TRACKED_ORDERS, DEFAULT_LIMIT));
    return orders.size() > DEFAULT_LIMIT ? Stream.concat(Stream.of(hint), shown) : shown;
  }
}
