package io.orderingengine.spring.console.internal.web;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Languages;
import io.orderingengine.spring.console.internal.text.Message;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.web.servlet.function.ServerRequest;

/**
 * The layout that surrounds the content of every page.
 *
 * @param path the path of the page
 * @param base the path of the console
 * @param user the name of the signed-in user, or null
 * @param canLogOut false if the browser sends the login with each request
 * @param isPosted whether the page is the response to a submitted form
 */
record PageLayout(
    String path,
    String base,
    @Nullable String user,
    boolean canLogOut,
    boolean isPosted,
    PageContext context) {
  static final String LOG_OUT = "log-out";

  /** The titles of the pages whose first heading is missing at times, or names only a part. */
  private static final Map<String, Message> TITLES =
      Map.of(
          "",
          Message.OVERVIEW,
          "/find",
          Message.FIND,
          "/events",
          Message.EVENTS,
          "/engine",
          Message.ENGINE,
          "/repayments",
          Message.REFUNDS);

  /** The style sheets that only some pages need, which keeps the overview small. */
  private static final Map<String, List<String>> STYLE_SHEETS =
      Map.of(
          "/find",
          List.of("order.css"),
          "/act",
          List.of("order.css", "shipping.css"),
          "/" + Addresses.PACKING_SLIPS,
          List.of("shipping.css"),
          "/reports",
          List.of("reports.css"),
          "/" + Addresses.PRODUCT_SALES,
          List.of("reports.css"));

  static PageLayout of(ServerRequest request, PageContext context) {
    String path = request.uri().getRawPath();
    return new PageLayout(
        path.endsWith("/") ? path.substring(0, path.length() - 1) : path,
        path.substring(0, path.lastIndexOf(Addresses.CONSOLE) + Addresses.CONSOLE.length()),
        request.principal().map(Principal::getName).orElse(null),
        request.headers().firstHeader("Authorization") == null,
        request.method().equals(HttpMethod.POST),
        context);
  }

  Html render(Html content, int refreshSeconds) {
    boolean isRightToLeft = Languages.isRightToLeft(context.language());
    return tag(
        "html",
        Map.of("lang", context.language().toLanguageTag()),
        isRightToLeft ? Map.of("dir", "rtl") : null,
        tag(
            "head",
            tag("meta", Map.of("charset", "utf-8")),
            tag(
                "meta",
                Map.of("name", "viewport", "content", "width=device-width, initial-scale=1")),
            tag("base", Map.of("href", base + "/")),
            title(content),
            tag("link", Map.of("rel", "icon", "href", "data:,")),
            tag("link", Map.of("rel", "stylesheet", "href", "console.css")),
            STYLE_SHEETS.getOrDefault(path.substring(base.length()), List.of()).stream()
                .map(file -> tag("link", Map.of("rel", "stylesheet", "href", file)))
                .toList(),
            tag("script", Map.of("type", "module", "src", "console.js"))),
        tag(
            "body",
            isPosted ? Map.of("data-posted", true) : null,
            Map.of("data-zone", zone()),
            hasHeader() ? header() : null,
            refreshSeconds == 0 ? null : outdated("stopped", Message.STOPPED, null),
            refreshSeconds == 0
                ? null
                : outdated(
                    "signed-out",
                    Message.SIGNED_OUT,
                    tag("a", Map.of("href", path), context.translate(Message.SIGN_IN))),
            tag(
                "main",
                Map.of("data-refresh", refreshSeconds),
                ActionResultType.banner(context),
                isRightToLeft ? content.rightToLeft() : content),
            hasHeader()
                ? tag(
                    "form",
                    Map.of("id", LOG_OUT, "method", "post", "action", LOG_OUT),
                    context.csrfField())
                : null,
            context.money().currency() == null
                ? tag("footer", Map.of("class", "hint"), context.translate(Message.SMALLEST_UNIT))
                : null));
  }

  private boolean hasHeader() {
    return !path.equals(base + "/" + Addresses.PACKING_SLIPS);
  }

  /** Names the zone as browsers do, which know neither "Z" nor "GMT+9". */
  private String zone() {
    return context.zone().normalized().getId().replaceFirst("^Z$", "UTC");
  }

  /**
   * Renders a hidden notice that the page is outdated. If a refresh fails, console.js shows the
   * notice with the time of the last update.
   */
  private Html outdated(String id, Message reason, @Nullable Html link) {
    return tag(
        "p",
        Map.of("id", id, "class", "outdated", "role", "alert", "hidden", ""),
        context.translate(reason),
        " ",
        tag("time"),
        " ",
        link);
  }

  /** Names the page by its first heading, and by the entity or state that it shows. */
  private Html title(Html content) {
    String page = path.substring(base.length());
    Message name = TITLES.get(page);
    Optional<Html> heading =
        content
            .heading()
            .filter(found -> name == null || page.equals("/find") || page.equals("/repayments"));
    String subject = String.join(" ", context.parameters("id", "q").values());
    String state = Message.label("OrderState", context.parameter("state"), context.language());
    return tag(
        "title",
        heading.isPresent()
            ? heading.get()
            : context.translate(name == null ? Message.CHANGE : name),
        (subject + state).isEmpty() ? null : ": " + subject + state,
        " · ",
        context.translate(Message.CONSOLE));
  }

  private Html header() {
    return tag(
        "header",
        tag("h1", context.translate(Message.CONSOLE)),
        search(),
        user == null
            ? null
            : tag("span", Map.of("class", "user"), context.translate(Message.SIGNED_IN, user)),
        user != null && canLogOut
            ? tag("button", Map.of("form", LOG_OUT), context.translate(Message.LOG_OUT))
            : null,
        navigation());
  }

  /** Renders the navigation bar: first the pages for daily operations, then the technical pages. */
  private Html navigation() {
    return tag(
        "nav",
        tag(
            "div",
            link(base, Message.OVERVIEW),
            link(base + "/orders", Message.ORDERS),
            link(base + "/repayments", Message.REFUNDS),
            link(base + "/products", Message.PRODUCTS),
            link(base + "/coupons", Message.COUPONS),
            link(base + "/reports", Message.REPORTS)),
        tag(
            "div",
            link(base + "/actions", Message.ACTIONS),
            link(base + "/events", Message.EVENTS),
            link(base + "/audit", Message.AUDIT),
            link(base + "/engine", Message.ENGINE)));
  }

  private Html search() {
    String hint = context.translate(Message.FIND_HINT);
    return tag(
        "form",
        Map.of("action", "find", "role", "search"),
        tag(
            "input",
            Map.of("type", "search", "name", "q", "maxlength", SearchPage.MAX_QUERY_LENGTH),
            Map.of("value", context.parameter("q"), "placeholder", hint, "aria-label", hint)),
        tag("button", context.translate(Message.FIND)));
  }

  private Html link(String address, Message title) {
    return tag(
        "a",
        Map.of("href", address, "aria-current", address.equals(path) ? "page" : "false"),
        context.translate(title));
  }
}
