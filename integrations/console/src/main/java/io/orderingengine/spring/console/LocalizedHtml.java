package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.catalog.Product;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriComponentsBuilder;

/** Facts, tables and links, in the language of the request. */
record LocalizedHtml(PageContext context) {
  /** Formats a table cell or the value of a fact. Returns null if there is nothing to show. */
  private @Nullable Object shown(@Nullable Object value) {
    if (value instanceof Message message) {
      return context.say(message);
    } else if (value instanceof Boolean is) {
      return context.say(is ? Message.YES : Message.NO);
    } else if (value instanceof Instant time) {
      return time(time);
    } else if (value instanceof Money money) {
      return context.text(money);
    } else if (value instanceof Number number) {
      return String.format(Locale.ENGLISH, "%,d", number.longValue());
    }
    return value;
  }

  /** Renders a time in UTC. The browser displays it in its own time zone. */
  static Html time(Instant time) {
    return tag("time", Map.of("datetime", time), time.truncatedTo(ChronoUnit.SECONDS));
  }

  /** A section with a title and content. */
  Html section(Message title, @Nullable Object... content) {
    return tag("section", tag("h2", context.say(title)), Arrays.asList(content));
  }

  /** A definition list from alternating terms and values. Terms without a value are left out. */
  Html facts(@Nullable Object... termsAndValues) {
    List<Html> facts = new ArrayList<>();
    for (int i = 0; i < termsAndValues.length; i += 2) {
      Object value = shown(termsAndValues[i + 1]);
      if (value != null) {
        facts.add(tag("div", tag("dt", shown(termsAndValues[i])), tag("dd", value)));
      }
    }
    return tag("dl", facts);
  }

  /** A table. Each cell carries its column's name, so that a phone can stack the cells. */
  Html table(List<Message> columns, List<? extends List<? extends @Nullable Object>> rows) {
    if (rows.isEmpty()) {
      return tag("p", context.say(Message.EMPTY));
    }
    return tag(
        "table",
        tag(
            "thead",
            tag("tr", columns.stream().map(column -> tag("th", context.say(column))).toList())),
        tag("tbody", rows.stream().map(row -> tag("tr", cells(columns, row))).toList()));
  }

  private List<Html> cells(List<Message> columns, List<? extends @Nullable Object> row) {
    return IntStream.range(0, row.size())
        .mapToObj(
            i ->
                tag(
                    "td",
                    Map.of(
                        "data-label",
                        context.say(columns.get(i)),
                        "class",
                        row.get(i) instanceof Number || row.get(i) instanceof Money
                            ? "number"
                            : ""),
                    shown(row.get(i))))
        .toList();
  }

  /**
   * A field of a form.
   *
   * @param usual the default value, used unless the request has this parameter
   */
  Html field(String name, Message label, String usual) {
    String given = context.parameter(name);
    String value = given.isEmpty() ? usual : given;
    return tag(
        "label",
        context.say(label),
        tag("input", Map.of("name", name, "value", value, "size", 12)));
  }

  /** A field of a form with a few values to choose from. */
  Html choice(String name, Message label, List<String> values, List<Message> texts) {
    String chosen = context.parameter(name);
    return tag(
        "label",
        context.say(label),
        tag(
            "select",
            Map.of("name", name),
            IntStream.range(0, values.size())
                .mapToObj(
                    i ->
                        tag(
                            "option",
                            values.get(i).equals(chosen)
                                ? Map.of("value", values.get(i), "selected", "")
                                : Map.of("value", values.get(i)),
                            context.say(texts.get(i))))
                .toList()));
  }

  /** A link to an action's confirmation page, or null if the user may not act. */
  @Nullable Html act(String code, Message text, Map<String, ?> parameters) {
    return context.mayAct()
        ? tag(
            "a",
            Map.of("class", "act", "href", address("act", parameters, "do", code)),
            context.say(text))
        : null;
  }

  /** Like {@link #act}, but the confirmation expands within the current page. */
  @Nullable Html ask(String code, Message text, String question, Map<String, ?> parameters) {
    if (!context.mayAct()) {
      return null;
    }
    return tag(
        "details",
        tag("summary", Map.of("class", "act"), context.say(text)),
        tag(
            "form",
            Map.of("method", "post", "action", "act"),
            context.token(),
            Html.hidden("do", code),
            parameters.entrySet().stream()
                .map(each -> Html.hidden(each.getKey(), each.getValue()))
                .toList(),
            Html.note("hint", question),
            tag("button", context.say(Message.DO_IT))));
  }

  /** Builds a URL from the given parameters plus one more. */
  static String address(String page, Map<String, ?> parameters, String name, String value) {
    var address = UriComponentsBuilder.fromPath(page).queryParam(name, "{" + name + "}");
    parameters.keySet().forEach(each -> address.queryParam(each, "{" + each + "}"));
    Map<String, Object> values = new HashMap<>(parameters);
    values.put(name, value);
    return address.encode().buildAndExpand(values).toUriString();
  }

  /** Renders an action's result, or the reason why it was rejected. */
  static <T> Html result(PageContext context, Outcome<T> outcome, Function<T, Html> done) {
    return outcome.fold(
        done, no -> Html.note("problem", context.say(Message.REFUSED, no.message())));
  }

  /** Says that a field of a form cannot be read. */
  static Html unreadable(PageContext context, String field) {
    return Html.note("problem", context.say(Message.UNREADABLE, field, context.parameter(field)));
  }

  /** A button that sends a form to a page of the console. */
  Html button(String page, Message text, Html... fields) {
    return tag(
        "form",
        Map.of("method", "post", "action", page),
        context.token(),
        List.of(fields),
        tag("button", context.say(text)));
  }

  Html link(String address, Message text) {
    return tag("a", Map.of("href", address), context.say(text));
  }

  static Html link(Product product) {
    return link(EntityType.PRODUCT, product.id().value(), Details.name(product));
  }

  static Html link(Coupon coupon) {
    return link(EntityType.COUPON, coupon.id().value(), Details.name(coupon));
  }

  /** A link to the search for this id among all entity types. */
  static Html link(long id) {
    return tag("a", Map.of("href", "find?q=" + id), id);
  }

  /** A link to the details of an entity. */
  static Html link(EntityType type, long id) {
    return link(type, id, "" + id);
  }

  static Html link(EntityType type, long id, String text) {
    return tag("a", Map.of("href", "find?of=" + type.code + "&q=" + id), text);
  }

  /** Returns the page request in a parameter, or {@code first} if it is missing or invalid. */
  PageRequest request(String parameter, PageRequest first) {
    String token = context.parameter(parameter);
    try {
      return token.isEmpty() ? first : PageRequest.of(token);
    } catch (InvalidArgumentException changed) {
      return first;
    }
  }

  /** A link to the next page of a list, if there is one. */
  List<Html> more(String address, Page<?> page) {
    return page.next().stream().map(next -> link(address + next.token(), Message.MORE)).toList();
  }
}
