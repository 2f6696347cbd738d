package io.orderingengine.spring.console.internal.page;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.SearchText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the fields that a form fills with an entity's current values. A hidden field holds the
 * digest of each such value, so that an outdated form can distinguish edited fields from untouched
 * ones.
 */
public final class PrefilledFields {
  private static final String SHOWN = "shown-";

  private PrefilledFields() {}

  public static boolean isDigest(String field) {
    return field.startsWith(SHOWN);
  }

  /** Renders a field's digest, and its current value if that has changed under an edit. */
  static List<Html> companions(PageContext context, String field, String current) {
    List<Html> parts = new ArrayList<>(Html.hidden(Map.of(SHOWN + field, digest(current))));
    String shown = context.parameter(SHOWN + field);
    if (context.parameters().containsKey(field)
        && !shown.isEmpty()
        && !shown.equals(digest(current))) {
      parts.add(
          tag(
              "span",
              Map.of("class", "notice"),
              context.translate(Message.CHANGED_MEANWHILE, current.isEmpty() ? "–" : current)));
    }
    return parts;
  }

  /** Returns the request without the fields that still hold the values that the form showed. */
  public static PageContext withoutUntouched(PageContext context) {
    Map<String, String> edited = new HashMap<>(context.parameters());
    edited
        .entrySet()
        .removeIf(
            field -> digest(field.getValue()).equals(context.parameter(SHOWN + field.getKey())));
    return context.withParameters(edited);
  }

  /** Removes the differences that a browser adds: it sends every line break as CR LF. */
  public static String normalized(String text) {
    return SearchText.trim(text.replaceAll("\r\n?", "\n"));
  }

  private static String digest(String value) {
    return SubmissionCache.digest(normalized(value), Map.of()).toString();
  }
}
