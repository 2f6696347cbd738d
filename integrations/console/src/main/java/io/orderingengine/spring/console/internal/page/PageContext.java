package io.orderingengine.spring.console.internal.page;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.NotEditable;
import io.orderingengine.order.NotWaivable;
import io.orderingengine.order.TooMuchRefunded;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.NotCollectable;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import io.orderingengine.value.SearchText;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a request that a page's content depends on.
 *
 * @param csrfField the hidden form field with the application's CSRF token
 * @param money the format for displaying and parsing amounts
 * @param operator the user's name, or null if the user has read-only access
 * @param zone the time zone in which the shop's days begin
 * @param problem why the submitted form is shown again, or null
 */
public record PageContext(
    Locale language,
    Map<String, String> parameters,
    Html csrfField,
    MoneyFormat money,
    @Nullable String operator,
    ActionRules rules,
    ZoneId zone,
    @Nullable InvalidInputException problem) {
  private static final Money EXAMPLE = Money.of(120_000);
  private static final int MAX_NAME = 200;
  private static final int MAX_REASON = 255;

  /** Follows the operator's name in each reason. */
  public static final String BY_CONSOLE = " (console)";

  static final int MAX_NOTE = 200;
  public static final String SEEN = "seen";
  public static final String KEY = "key";

  /** The field with the difference that the quote of an edit has shown. */
  public static final String DIFFERENCE = "difference";

  public static final String PRESSED = "pressed";

  public PageContext(
      Locale language,
      Map<String, String> parameters,
      Html csrfField,
      MoneyFormat money,
      @Nullable String operator) {
    this(
        language,
        parameters,
        csrfField,
        money,
        operator,
        ActionRules.DEFAULT,
        ZoneOffset.UTC,
        null);
  }

  public boolean mayAct() {
    return operator != null;
  }

  /** Returns whether the user may take the action with this code. */
  public boolean mayTake(String action) {
    return mayAct() && !rules.isHidden(action);
  }

  /** Refuses a request that would do the work of a hidden action. */
  public void requireNotHidden(String action) {
    if (rules.lacksCreditFor(action)) {
      throw new InvalidInputException(translate(Message.CREDIT_OFF));
    }
    if (rules.isHidden(action)) {
      throw new InvalidInputException(translate(Message.ACTION_HIDDEN, action));
    }
  }

  public String format(Money amount) {
    return money.format(amount, language);
  }

  public String format(long number) {
    return String.format(MoneyFormat.numbersOf(language), "%,d", number);
  }

  /** Formats an amount for a form's field. */
  public String plain(Money amount) {
    return MoneyFormat.swapSeparators(money.plain(amount), language);
  }

  /** Returns a trimmed request parameter, or an empty string if the parameter is missing. */
  public String parameter(String name) {
    return SearchText.trim(parameters.getOrDefault(name, ""));
  }

  /** Returns a parameter as a number, or 0 if it is missing or not a number. */
  public long number(String name) {
    try {
      return Long.parseLong(parameter(name));
    } catch (NumberFormatException text) {
      return 0;
    }
  }

  /** Returns the named request parameters, omitting missing and empty parameters. */
  public Map<String, String> parameters(String... names) {
    Map<String, String> given = new TreeMap<>();
    Stream.of(names)
        .filter(name -> !parameter(name).isEmpty())
        .forEach(name -> given.put(name, parameter(name)));
    return given;
  }

  /** Returns a parameter that must be a positive number. */
  public long id(String name) {
    return require(Optional.of(number(name)).filter(id -> id > 0));
  }

  public <T> T require(Optional<T> entity) {
    return entity.orElseThrow(() -> new InvalidInputException(translate(Message.NOTHING_FOUND)));
  }

  /** Returns a parameter that must be an amount of money. */
  public Money amount(String name) {
    return money
        .parse(parameter(name), language)
        .orElseThrow(
            () ->
                new InvalidInputException(
                    name, translate(Message.INVALID_AMOUNT, parameter(name), plain(EXAMPLE))));
  }

  public Money positiveAmount(String name) {
    Money amount = amount(name);
    if (!amount.isPositive()) {
      throw new InvalidInputException(name, translate(Message.ZERO_AMOUNT));
    }
    return amount;
  }

  /** Returns a parameter that must be a whole number, zero or more. */
  public long quantity(String name) {
    return new MoneyFormat(null)
        .parse(parameter(name), language)
        .orElseThrow(
            () ->
                new InvalidInputException(
                    name, translate(Message.INVALID_QUANTITY, parameter(name))))
        .amount();
  }

  /** Returns a quantity parameter, or 0 if the field was left empty. */
  public long quantityOrZero(String name) {
    return parameter(name).isEmpty() ? 0 : quantity(name);
  }

  /**
   * Returns the form's idempotency key, or an empty string if a scripted client omitted the key.
   */
  public String key() {
    return parameter(KEY);
  }

  public String keyOrNew() {
    return key().isEmpty() ? UUID.randomUUID().toString() : key();
  }

  /** Returns the operator's note, which may be empty. */
  public String note() {
    if (parameter("note").length() > MAX_NOTE) {
      throw new InvalidInputException("note", translate(Message.NOTE_TOO_LONG, MAX_NOTE));
    }
    return parameter("note");
  }

  public void requireNote() {
    if (note().isEmpty()) {
      throw new InvalidInputException("note", translate(Message.NOTE_MISSING));
    }
  }

  /**
   * Returns the text that is recorded as the reason for a change. The text contains the operator's
   * name, truncated if it is long.
   */
  public String reason() {
    return reason("");
  }

  public String reason(String note) {
    return reason("", note);
  }

  public String reason(String scope, String note) {
    String name = Objects.requireNonNull(operator);
    String rest = BY_CONSOLE + scope + (note.isEmpty() ? "" : ": " + note);
    int length = Math.min(name.length(), Math.min(MAX_NAME, MAX_REASON - rest.length()));
    return (name.substring(0, length) + rest).replaceAll("[\\p{Cntrl}\\p{Cs}]", " ");
  }

  /** Returns a copy without the named request parameter. */
  public PageContext without(String name) {
    Map<String, String> others = new HashMap<>(parameters);
    others.remove(name);
    return withParameters(others);
  }

  public PageContext withParameters(Map<String, String> others) {
    return new PageContext(language, others, csrfField, money, operator, rules, zone, problem);
  }

  public PageContext with(InvalidInputException invalid) {
    return new PageContext(language, parameters, csrfField, money, operator, rules, zone, invalid);
  }

  /**
   * Returns whether a browser has submitted the form. Only the submit button sends this field, so
   * scripts are exempt from the reviews and notes that protect operators.
   */
  public boolean isFromBrowser() {
    return !parameter(PRESSED).isEmpty();
  }

  /**
   * Returns the localized label of a {@link Message} or an engine enum constant, such as an order
   * state.
   */
  public String label(Enum<?> constant) {
    return constant instanceof Message message
        ? translate(message)
        : Message.label(constant.getDeclaringClass().getSimpleName(), constant.name(), language);
  }

  /**
   * Returns a localized description of a rejection. The rejection's own message is unsuitable,
   * because it is in English and shows amounts in the smallest unit.
   */
  public String describe(Rejection rejection) {
    if (rejection instanceof TooMuchRefunded refund) {
      return translate(
          Message.TOO_MUCH_REFUNDED, format(refund.requested()), format(refund.refundable()));
    }
    if (rejection instanceof NotCollectable debt && debt.amountDue().isPositive()) {
      return translate(Message.ABOVE_DUE, format(debt.amountDue()));
    }
    if (rejection instanceof NotWaivable debt && debt.waivable().isPositive()) {
      return translate(Message.ABOVE_DUE, format(debt.waivable()));
    }
    if (rejection instanceof PaymentOfAnotherOrder other) {
      return translate(
          Message.REFERENCE_TAKEN, Names.ofPayment(other.paymentId()), other.orderId());
    }
    if (rejection instanceof ConflictingPaymentEvent conflict) {
      return translate(
          Message.REFERENCE_DIFFERS,
          Names.ofPayment(conflict.event().paymentId()),
          format(conflict.recordedAmount()));
    }
    if (rejection instanceof NotEditable edit) {
      return Message.label("NotEditable", edit.cause().name(), language);
    }
    if (rejection instanceof ExternalIdTaken taken) {
      return translate(Message.EXTERNAL_ID_HOLDER, taken.externalId(), "" + taken.takenBy());
    }
    return Message.label("Result", rejection.code(), language)
        + "."
        + Message.explanation(rejection.code(), language).map(text -> " " + text).orElse("");
  }

  /**
   * Returns a localized description of an exception. Only a {@link StoreException} is described as
   * a database error.
   */
  public String describe(Throwable failure) {
    String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    if (failure instanceof InvalidInputException) {
      return message;
    } else if (failure instanceof OutcomeUnknownException) {
      return translate(Message.OUTCOME_UNKNOWN);
    } else if (failure instanceof DamagedRowException damaged && damaged.orderId().isPresent()) {
      return translate(
          Message.ORDER_DAMAGED, Long.toString(damaged.orderId().getAsLong()), message);
    }
    return translate(
        failure instanceof StoreException ? Message.DATABASE_ERROR : Message.ERROR, message);
  }

  public String translate(Message message, Object... values) {
    return message.in(language, values);
  }

  public String days(long count) {
    return count == 1 ? translate(Message.ONE_DAY) : translate(Message.DAYS, count);
  }

  /** Formats a duration, for example as "40 s", "90 min" or "3 h". */
  public String describe(Duration time) {
    if (time.toMinutes() == 0) {
      return translate(Message.SECONDS, time.toSeconds());
    }
    return time.toHours() < 2
        ? translate(Message.MINUTES, time.toMinutes())
        : translate(Message.HOURS, time.toHours());
  }
}
