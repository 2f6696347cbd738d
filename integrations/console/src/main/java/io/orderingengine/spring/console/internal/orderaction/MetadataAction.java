package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.page.PrefilledFields.normalized;
import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.Order;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.user.User;
import io.orderingengine.value.Outcome;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Shows an order's metadata as text, and prepares the action that corrects it. */
public record MetadataAction(OrderForm form) {
  private static final String NEW_KEY = "newKey";
  private static final String NEW_VALUE = "newValue";
  private static final int MAX_KEY = 40;
  private static final int MAX_VALUE = 500;

  /** Returns the metadata, with the address first and in its configured sequence. */
  private Map<String, String> sorted(Map<String, String> stored) {
    Map<String, String> sorted = address(stored, form.context());
    sorted.putAll(stored);
    return sorted;
  }

  /** Returns the entries with the configured address keys, in their sequence. */
  public static Map<String, String> address(Map<String, String> metadata, PageContext context) {
    Map<String, String> address = new LinkedHashMap<>();
    context.rules().addressKeys().stream()
        .filter(metadata::containsKey)
        .forEach(key -> address.put(key, metadata.getOrDefault(key, "")));
    return address;
  }

  private Map<String, String> read() {
    return sorted(form.engine().orders().metadata(form.order().id()));
  }

  private Preview<Order> preview() {
    return Preview.of(form.engine().orders().dryRun().changeMetadata(form.order().id(), Map.of()));
  }

  /** Renders the section of the order's page, or returns null if there is nothing to show or do. */
  public @Nullable Html section(Map<String, String> stored) {
    Map<String, String> metadata = sorted(stored);
    Html edit =
        form.context().mayTake("metadata") && preview().isOffered() && !form.isCustomerErased()
            ? form.html().actionLink("metadata", Message.EDIT_METADATA, form.order(), Map.of())
            : null;
    return metadata.isEmpty() && edit == null
        ? null
        : tag(
            "section",
            Map.of("class", "details"),
            tag("h2", form.context().translate(Message.METADATA)),
            metadata.isEmpty() ? form.html().hint(Message.EMPTY) : list(metadata),
            tag("p", Map.of("class", "actions minor"), edit));
  }

  Html list() {
    return list(read());
  }

  private static Html list(Map<String, String> metadata) {
    return tag(
        "dl",
        Map.of("class", "metadata"),
        metadata.entrySet().stream()
            .map(
                entry ->
                    tag(
                        "div",
                        tag("dt", entry.getKey()),
                        tag("dd", Map.of("dir", "auto"), entry.getValue())))
            .toList());
  }

  public PreparedAction prepare() {
    Map<String, String> metadata = read();
    LocalizedHtml html = form.html();
    Html inputs =
        tag(
            "div",
            metadata.entrySet().stream()
                .map(
                    entry -> html.textArea(field(entry.getKey()), entry.getKey(), entry.getValue()))
                .toList(),
            html.hint(Message.METADATA_HINT),
            emailKey(metadata).map(key -> html.hint(Message.EMAIL_HINT, key)).orElse(null),
            html.field(NEW_KEY, Message.NEW_KEY, ""),
            html.textArea(NEW_VALUE, form.context().translate(Message.NEW_VALUE), ""));
    return new PreparedAction(form.target(), inputs, () -> change(metadata))
        .offeredIf(preview(), form.context());
  }

  /** Encodes the key, because browsers change the line breaks in a field's name. */
  private static String field(String key) {
    return "value-" + URLEncoder.encode(key, StandardCharsets.UTF_8);
  }

  /** The log gets only the keys, because the values are personal data. */
  private Outcome<ActionResult> change(Map<String, String> stored) {
    Map<String, @Nullable String> changes = new TreeMap<>();
    stored.forEach(
        (key, value) -> {
          String typed = form.context().parameters().get(field(key));
          if (typed != null && !normalized(typed).equals(normalized(value))) {
            changes.put(
                key,
                normalized(typed).isEmpty() && mayRemove(key) ? null : checked(field(key), key));
          }
        });
    String key = form.context().parameter(NEW_KEY);
    if (key.isEmpty() != form.context().parameter(NEW_VALUE).isEmpty() || stored.containsKey(key)) {
      throw new InvalidInputException(NEW_KEY, form.context().translate(Message.NEW_KEY_INVALID));
    }
    if (!key.isEmpty()) {
      changes.put(key, checked(NEW_VALUE, key));
    }
    // If the order's change then fails, the same form completes the correction.
    emailKey(stored)
        .filter(email -> changes.get(email) != null)
        .ifPresent(this::changeCustomersEmail);
    return form.orders()
        .changeMetadata(form.order().id(), changes)
        .map(
            after ->
                ActionResult.fromVersions(form.order(), after)
                    .withDetail(String.join(", ", changes.keySet())));
  }

  private boolean mayRemove(String key) {
    return !OrderStates.hasUnitsToShip(form.order())
        || !form.context().rules().addressKeys().contains(key);
  }

  private User customer() {
    return form.engine().users().find(form.order().userId()).orElseThrow();
  }

  /** Returns the key that repeats the customer's email address, which the search uses. */
  private Optional<String> emailKey(Map<String, String> stored) {
    String email = customer().email();
    return stored.keySet().stream()
        .filter(key -> stored.getOrDefault(key, "").equalsIgnoreCase(email))
        .findFirst();
  }

  private void changeCustomersEmail(String key) {
    String email = form.context().parameter(field(key));
    if (!email.matches("[^@\\s]+@[^@\\s]+")) {
      throw new InvalidInputException(field(key), form.context().translate(Message.INVALID_EMAIL));
    }
    User customer = customer();
    form.engine().users().change(customer.id(), customer.name(), email).orElseThrow();
  }

  private String checked(String field, String key) {
    String value = normalized(form.context().parameter(field));
    if (value.isEmpty()) {
      throw new InvalidInputException(field, form.context().translate(Message.ADDRESS_LINE_EMPTY));
    }
    if (length(key) > MAX_KEY) {
      throw tooLong(NEW_KEY, MAX_KEY);
    }
    if (length(value) > MAX_VALUE) {
      throw tooLong(field, MAX_VALUE);
    }
    return value;
  }

  private static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  private InvalidInputException tooLong(String field, int max) {
    return new InvalidInputException(field, form.context().translate(Message.TEXT_TOO_LONG, max));
  }
}
