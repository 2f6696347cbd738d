package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import java.net.URI;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.function.HandlerFunction;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** The routes of the console. */
final class Console {
  static final String PATH = "/ordering-engine";

  /** The Content Security Policy: load only the console's own files, and forbid framing. */
  private static final String POLICY =
      "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:;"
          + " form-action 'self'; base-uri 'self'; frame-ancestors 'none'";

  private static final MediaType PAGE = MediaType.parseMediaType("text/html;charset=UTF-8");

  private final Access access;
  private final MoneyFormat money;
  private final Map<String, ConsolePage> pages;

  /**
   * @param attempts the repayment job's attempts, or null if this application has no such job
   */
  Console(
      OrderingEngine engine,
      RecentActivity recent,
      Access access,
      NightlyAudit nightly,
      MoneyFormat money,
      @Nullable RepaymentAttempts attempts,
      Clock clock) {
    this.access = access;
    this.money = money;
    var reads = new BoundedReads();
    var journal = new Journal(clock);
    var bulk = new BulkActions(engine, clock);
    List<Action> actions =
        Stream.of(
                new CatalogActions(engine).all(),
                new OrderActions(engine, attempts).all(),
                new EventActions(engine).all(),
                bulk.all())
            .flatMap(List::stream)
            .toList();
    var warnings = new Warnings(engine, nightly.audits(), attempts, clock);
    pages =
        Map.of(
            "", new NowPage(engine, recent, reads, warnings, new LatestOrders(engine, clock)),
            "/find", new FindPage(engine, reads),
            "/orders", new OrdersPage(engine, reads, clock),
            "/events", new EventsPage(engine, reads, journal),
            "/repayments", new RepaymentsPage(engine, reads, attempts, journal),
            "/audit", new AuditPage(engine, reads, nightly),
            "/act", new ActPage(actions, journal, reads),
            "/actions", new ActionsPage(journal, bulk));
  }

  RouterFunction<ServerResponse> routes() {
    RouterFunctions.Builder routes = RouterFunctions.route();
    pages.forEach(
        (path, page) -> {
          routes.GET(PATH + path, show(page));
          if (page instanceof FormPage form) {
            routes.POST(PATH + path, submit(form));
          }
        });
    return routes
        .GET(PATH + "/", show(Objects.requireNonNull(pages.get(""))))
        .GET(PATH + "/console.css", file("console.css", "text/css;charset=UTF-8"))
        .GET(PATH + "/console.js", file("console.js", "text/javascript;charset=UTF-8"))
        .build();
  }

  private static HandlerFunction<ServerResponse> file(String name, String type) {
    var resource = new ClassPathResource(name, Console.class);
    return request ->
        ServerResponse.ok()
            .contentType(MediaType.parseMediaType(type))
            .cacheControl(CacheControl.noCache())
            .body(resource);
  }

  private HandlerFunction<ServerResponse> show(ConsolePage page) {
    return request -> {
      PageContext context = context(request);
      return access.isAllowed(request)
          ? page(HttpStatus.OK, request, context, page.refreshSeconds(), page.content(context))
          : forbidden(request, context);
    };
  }

  /** Handles a submitted form, and redirects to the page that follows it. */
  private HandlerFunction<ServerResponse> submit(FormPage page) {
    return request -> {
      PageContext context = context(request);
      if (!context.mayAct() || !Access.isOwnForm(request)) {
        return forbidden(request, context);
      }
      Html problem = page.submit(context);
      return problem.equals(Html.NOTHING)
          ? ServerResponse.seeOther(next(request, page)).build()
          : page(HttpStatus.SERVICE_UNAVAILABLE, request, context, 0, problem);
    };
  }

  private static URI next(ServerRequest request, FormPage page) {
    URI here = URI.create(request.uri().getRawPath());
    return page.next().isEmpty() ? here : here.resolve(page.next());
  }

  private ServerResponse forbidden(ServerRequest request, PageContext context) {
    Html reason = Html.note("problem", context.say(Message.FORBIDDEN, access.role()));
    return page(HttpStatus.FORBIDDEN, request, context, 0, reason);
  }

  private PageContext context(ServerRequest request) {
    Html token = request.attribute("_csrf").map(Console::hidden).orElse(Html.NOTHING);
    Map<String, String> parameters = new LinkedHashMap<>(request.params().toSingleValueMap());
    request
        .attribute("_csrf")
        .ifPresent(csrf -> parameters.remove(property(csrf, "parameterName")));
    return new PageContext(language(request), parameters, token, money, access.operator(request));
  }

  /** The first language that the browser accepts, or English. */
  private static Locale language(ServerRequest request) {
    try {
      Locale wanted = Locale.lookup(request.headers().acceptLanguage(), Message.LANGUAGES);
      return wanted == null ? Locale.ENGLISH : wanted;
    } catch (IllegalArgumentException unreadable) {
      return Locale.ENGLISH;
    }
  }

  /** Renders Spring Security's CSRF token, by reflection because that library is optional. */
  private static Html hidden(Object token) {
    return Html.hidden(property(token, "parameterName"), property(token, "token"));
  }

  private static String property(Object token, String name) {
    return String.valueOf(
        PropertyAccessorFactory.forBeanPropertyAccess(token).getPropertyValue(name));
  }

  private static ServerResponse page(
      HttpStatus status,
      ServerRequest request,
      PageContext context,
      int refreshSeconds,
      Html content) {
    Html page = PageFrame.of(request, context).around(content, refreshSeconds);
    return ServerResponse.status(status)
        .contentType(PAGE)
        .cacheControl(CacheControl.noStore())
        .header("Content-Security-Policy", POLICY)
        .header("X-Content-Type-Options", "nosniff")
        .header("Referrer-Policy", "same-origin")
        .body("<!doctype html>" + page.code());
  }
}
