package io.orderingengine.spring.console.internal.page;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Order;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders tables, forms, links and other page components in the language of the request. */
public record LocalizedHtml(PageContext context) {
  /**
   * The destructive actions, such as cancellations and refunds. Their buttons have a warning style.
   */
  private static final Set<Message> DESTRUCTIVE =
      Set.of(
          Message.CANCEL_ORDER,
          Message.WAIVE,
          Message.COLLECT,
          Message.TAKE_CREDIT,
          Message.PAY_OUT,
          Message.CANCEL_ORDERS,
          Message.REFUND_ORDER,
          Message.REFUND_ORDERS,
          Message.REFUND_UNITS,
          Message.CORRECT_PAYMENT,
          Message.REFUND_ITEMS,
          Message.REFUND_CREDIT,
          Message.VOID_SHIPMENT,
          Message.RETURN_UNPAID,
          Message.RETURN_ALL,
          Message.WRITE_OFF,
          Message.MARK_REFUNDED,
          Message.STOP_COUPON,
          Message.STOP_ISSUING,
          Message.TAKE_OFF_SALE);

  /**
   * The actions that require the form field {@code confirmed}. Only a click on the submit button
   * sends that field. A script that blindly posts every form therefore cannot ship an order or void
   * a shipment.
   */
  private static final Set<Message> CONFIRMED_BY_BUTTON =
      Set.of(
          Message.SHIP,
          Message.RECORD_LEFT,
          Message.SHIP_ORDERS,
          Message.VOID_SHIPMENT,
          Message.EXCHANGE);

  /** The titles that say more on a page than in an export, whose columns programs find by name. */
  private static final Map<Message, Message> ON_PAGES =
      Map.of(Message.REVENUE, Message.REVENUE_WITH_TAX, Message.NET, Message.NET_WITHOUT_TAX);

  /** The id of a page's filter form. */
  public static final String FILTER = "filter";

  public static final String CONFIRMED = "confirmed";

  public static boolean needsButton(Message action) {
    return CONFIRMED_BY_BUTTON.contains(action);
  }

  public static boolean isConfirmed(Message action, PageContext context) {
    return !needsButton(action) || context.parameter(CONFIRMED).equals("true");
  }

  /** Formats a value for a table cell or a definition list. Returns null for a null value. */
  private @Nullable Object format(@Nullable Object value) {
    if (value instanceof Message title && ON_PAGES.containsKey(title)) {
      return context.translate(ON_PAGES.get(title));
    } else if (value instanceof Enum<?> constant) {
      return StatusBadge.orLabel(constant, context);
    } else if (value instanceof Boolean is) {
      return context.translate(is ? Message.YES : Message.NO);
    } else if (value instanceof Instant time) {
      return time(time);
    } else if (value instanceof Money money) {
      return context.format(money);
    } else if (value instanceof StockFigure stock) {
      return stock.formatted(context);
    } else if (value instanceof Number number) {
      return context.format(number.longValue());
    }
    return value;
  }

  /** Renders a time in UTC, which console.js converts to the shop's time zone. */
  public static Html time(Instant time) {
    return tag("time", Map.of("datetime", time), time.truncatedTo(ChronoUnit.SECONDS));
  }

  /** Renders a section with a heading. */
  public Html section(Message title, @Nullable Object... content) {
    return tag("section", tag("h2", context.translate(title)), Arrays.asList(content));
  }

  /**
   * Renders a definition list from alternating terms and values. Omits terms whose value is null.
   */
  public Html definitionList(@Nullable Object... termsAndValues) {
    List<Html> facts = new ArrayList<>();
    for (int i = 0; i < termsAndValues.length; i += 2) {
      Object value = format(termsAndValues[i + 1]);
      if (value != null) {
        facts.add(tag("div", tag("dt", format(termsAndValues[i])), tag("dd", value)));
      }
    }
    return tag("dl", facts);
  }

  /**
   * Renders a table. Each cell carries its column's name, so that the stylesheet can stack the
   * cells on a narrow screen.
   */
  public Html table(List<Message> titles, List<? extends List<? extends @Nullable Object>> rows) {
    List<Message> columns =
        titles.stream().map(title -> ON_PAGES.getOrDefault(title, title)).toList();
    if (rows.isEmpty()) {
      return tag("p", context.translate(Message.EMPTY));
    }
    List<String> styles =
        IntStream.range(0, columns.size()).mapToObj(i -> alignment(rows, i)).toList();
    List<Html> head =
        IntStream.range(0, columns.size())
            .mapToObj(
                i -> tag("th", Map.of("class", styles.get(i)), context.translate(columns.get(i))))
            .toList();
    return tag(
        "table",
        tag("thead", tag("tr", head)),
        tag("tbody", rows.stream().map(row -> tag("tr", cells(columns, styles, row))).toList()));
  }

  /** Returns the CSS class of a column. Numeric columns are right-aligned. */
  private static String alignment(
      List<? extends List<? extends @Nullable Object>> rows, int column) {
    return rows.stream()
            .filter(row -> column < row.size())
            .anyMatch(row -> isNumeric(row.get(column)))
        ? "number"
        : "";
  }

  private static boolean isNumeric(@Nullable Object value) {
    return value instanceof Number || value instanceof Money || value instanceof StockFigure;
  }

  private List<Html> cells(
      List<Message> columns, List<String> styles, List<? extends @Nullable Object> row) {
    return IntStream.range(0, row.size())
        .mapToObj(
            i ->
                tag(
                    "td",
                    Map.of("data-label", context.translate(columns.get(i)), "class", styles.get(i)),
                    format(row.get(i))))
        .toList();
  }

  /**
   * Renders a labelled text field.
   *
   * @param defaultValue the value to show if the request has no value for this field
   */
  public Html field(String name, Message label, String defaultValue) {
    String given = context.parameter(name);
    String value = given.isEmpty() ? defaultValue : given;
    return tag(
        "label",
        context.translate(label),
        input("input", name, Map.of("value", value, "size", 16)));
  }

  /** Renders a labelled text field that starts with an entity's current value. */
  public Html prefilled(String name, Message label, String current) {
    return prefilled(name, label, current, 16);
  }

  public Html prefilled(String name, Message label, String current, int size) {
    String value = context.parameters().containsKey(name) ? context.parameter(name) : current;
    return tag(
        "label",
        context.translate(label),
        input("input", name, Map.of("value", value, "size", size)),
        PrefilledFields.companions(context, name, current));
  }

  /** Renders a labelled field for a date. */
  public Html dateField(String name, Message label, String value) {
    return tag(
        "label",
        context.translate(label),
        input("input", name, Map.of("type", "date", "value", value)));
  }

  /** Renders a labelled field for several lines. Browsers drop a line break after the start tag. */
  public Html textArea(String name, String label, String defaultValue) {
    String value = context.parameters().getOrDefault(name, defaultValue);
    int rows = (int) Math.min(8, Math.max(2, value.lines().count()));
    return tag(
        "label",
        Map.of("class", "wide"),
        label,
        input("textarea", name, Map.of("rows", rows, "dir", "auto"), "\n" + value),
        PrefilledFields.companions(context, name, defaultValue));
  }

  /** Renders a control, followed by the reason if its submitted value was refused. */
  private List<Html> input(String element, String name, Object... parts) {
    InvalidInputException problem = context.problem();
    List<Object> all = new ArrayList<>(List.of(Map.of("name", name)));
    all.addAll(List.of(parts));
    if (problem == null || !problem.field.equals(name)) {
      return List.of(tag(element, all.toArray()));
    }
    all.add(Map.of("aria-invalid", true, "aria-describedby", "problem", "autofocus", ""));
    return List.of(
        tag(element, all.toArray()),
        tag("span", Map.of("id", "problem", "class", "problem"), problem.getMessage()));
  }

  /** Renders a quantity input for a table row. */
  public Html units(String name, String label, long defaultValue, long max) {
    Object value = context.parameters().containsKey(name) ? context.parameter(name) : defaultValue;
    return tag(
        "span",
        input(
            "input",
            name,
            Map.of("type", "number", "value", value, "min", 0, "max", max, "aria-label", label)),
        defaultValue == 0 ? null : PrefilledFields.companions(context, name, "" + defaultValue));
  }

  /** Renders an amount input for a table row. */
  public Html amount(String name, String label) {
    return cell(name, label, Map.of("inputmode", "decimal"));
  }

  /** Renders an input for a table row that starts empty. */
  public Html cell(String name, String label, Map<String, ?> attributes) {
    return tag(
        "span",
        input(
            "input",
            name,
            Map.of("value", context.parameter(name), "aria-label", label),
            attributes));
  }

  /** Renders the input for the operator's note, which {@link PageContext#note} reads. */
  public Html note() {
    return note(Message.NOTE, Map.of());
  }

  public Html requiredNote() {
    return note(Message.REQUIRED_NOTE, Map.of("required", ""));
  }

  private Html note(Message label, Map<String, ?> attributes) {
    return tag(
        "label",
        Map.of("class", "wide"),
        context.translate(label),
        input(
            "input",
            "note",
            Map.of("value", context.parameter("note"), "maxlength", PageContext.MAX_NOTE),
            attributes));
  }

  /** Renders a drop-down list from a map of values to labels. */
  public Html dropDown(String name, Message label, Map<String, ?> options, String chosen) {
    return tag("label", context.translate(label), select(Map.of("name", name), options, chosen));
  }

  /** Renders a drop-down list without a visible label. */
  public Html select(Map<String, ?> attributes, Map<String, ?> options, String chosen) {
    return tag(
        "select",
        attributes,
        options.entrySet().stream()
            .map(
                option ->
                    tag(
                        "option",
                        Map.of("value", option.getKey()),
                        option.getKey().equals(chosen) ? Map.of("selected", "") : null,
                        option.getValue() instanceof Enum<?> constant
                            ? context.label(constant)
                            : option.getValue()))
            .toList());
  }

  public Html hint(Message text, Object... values) {
    return Html.note("hint", context.translate(text, values));
  }

  /**
   * Renders a link to an action's confirmation page, or returns null if the user is not an
   * operator.
   */
  public @Nullable Html actionLink(String code, Message text, Map<String, ?> parameters) {
    return context.mayTake(code) ? styledLink("act " + style(text), code, text, parameters) : null;
  }

  /** Renders a link to an action that the user may take. */
  public Html styledLink(String style, String code, Message text, Map<String, ?> parameters) {
    return tag(
        "a",
        Map.of("class", style, "href", Addresses.of("act", parameters, "do", code)),
        context.translate(text));
  }

  public @Nullable Html actionLink(String code, Message text, Order order, Map<String, ?> others) {
    return actionLink(code, text, onOrder(order, others));
  }

  /**
   * Returns the parameters of an action on an order. They include the order's version, so that a
   * browser cannot reload a submitted form as a new one.
   */
  public static Map<String, Object> onOrder(Order order, Map<String, ?> others) {
    Map<String, Object> parameters = new TreeMap<>(others);
    parameters.put("id", order.id());
    parameters.put(PageContext.SEEN, order.version());
    return parameters;
  }

  /**
   * Renders an action as an expandable confirmation form within the current page. Returns null if
   * the user is not an operator.
   */
  public @Nullable Html inlineAction(
      String code, Message action, Map<String, ?> parameters, @Nullable Html... question) {
    if (!context.mayTake(code)) {
      return null;
    }
    Map<String, Object> fields = new TreeMap<>(parameters);
    fields.put("do", code);
    return tag(
        "details",
        tag("summary", Map.of("class", "act " + style(action)), context.translate(action)),
        form(
            "act",
            fields,
            Arrays.asList(question),
            buttons(action, context.translate(action), Html.NOTHING)));
  }

  private static String style(Message action) {
    return DESTRUCTIVE.contains(action) ? "destructive" : "";
  }

  /**
   * Renders a POST form with hidden fields. Adds a new idempotency key unless the fields contain a
   * key.
   */
  public Html form(String page, Map<String, ?> fields, Object... content) {
    Map<String, Object> hidden = new TreeMap<>(fields);
    hidden.putIfAbsent(PageContext.KEY, UUID.randomUUID());
    Object[] parts = {
      Map.of("method", "post", "action", page, "autocomplete", "off"),
      context.csrfField(),
      Html.hidden(hidden)
    };
    return tag("form", Stream.concat(Stream.of(parts), Stream.of(content)).toArray());
  }

  /** Renders the filter form of a list. */
  public Html filter(String page, @Nullable Object... fields) {
    return tag(
        "form",
        Map.of("action", page, "class", "filter", "id", FILTER),
        Arrays.asList(fields),
        tag("button", context.translate(Message.FILTER)));
  }

  /** Renders an action's submit button, followed by other controls, such as the back link. */
  public Html buttons(Message action, String text, Html... others) {
    return buttons(action, Map.of(), text, others);
  }

  public Html buttons(Message action, Map<String, ?> attributes, String text, Html... others) {
    return tag(
        "p",
        Map.of("class", "buttons"),
        tag(
            "button",
            Map.of("class", "primary " + style(action)),
            attributes,
            action == Message.SUBMIT_AGAIN
                ? null
                : Map.of(
                    "name", needsButton(action) ? CONFIRMED : PageContext.PRESSED, "value", true),
            text),
        List.of(others));
  }

  /** Renders a button that downloads a CSV file for the values that the filter form shows. */
  public Html export(String file, Message text) {
    return tag(
        "button",
        Map.of("class", "act", "form", FILTER, "formaction", file),
        context.translate(text));
  }

  public Html link(String url, Message text) {
    return tag("a", Map.of("href", url), context.translate(text));
  }

  /**
   * Parses the page token in a request parameter. Returns {@code first} if the token is missing or
   * invalid.
   */
  public PageRequest pageRequest(String parameter, PageRequest first) {
    String token = context.parameter(parameter);
    try {
      return token.isEmpty() ? first : PageRequest.of(token);
    } catch (InvalidArgumentException changed) {
      return first;
    }
  }

  /** Renders the link to the next page of a list, or nothing on the last page. */
  public List<Html> nextPageLink(String url, Page<?> page) {
    return page.next().stream().map(next -> link(url + next.token(), Message.MORE)).toList();
  }
}
