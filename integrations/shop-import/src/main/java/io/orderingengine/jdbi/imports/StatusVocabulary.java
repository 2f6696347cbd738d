package io.orderingengine.jdbi.imports;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.Table;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps the source shop's status values to their meanings, ignoring case. Only unambiguous values
 * are built in; the user maps the others.
 */
record StatusVocabulary(Map<StatusValue, Enum<?>> meanings, Set<StatusValue> explained) {
  /** A status value in upper case, and the enum type that contains its meaning. */
  record StatusValue(Class<?> type, String text) {
    static StatusValue of(Class<?> type, String text) {
      return new StatusValue(type, text.strip().toUpperCase(Locale.ROOT));
    }
  }

  /** What an order status says about the shipping of the order. */
  private enum Delivery {
    SHIPPED,
    /**
     * The order is completed. It counts as shipped only if it has a shipping time, because some
     * shops use this status for paid orders.
     */
    DONE
  }

  /**
   * The meaning of a payment status such as "cancelled". A payment with that status was either
   * refunded or never made.
   */
  private enum Ending {
    CANCELLED
  }

  /** Whether a product can be bought. */
  enum Sale {
    OPEN,
    CLOSED
  }

  /** Whether a coupon's discount is an amount or a percentage. */
  enum Discount {
    AMOUNT,
    PERCENT
  }

  /** Whether a payment came from the balance or through a provider. */
  enum Source {
    BALANCE,
    OUTSIDE
  }

  /** The user statuses that mean that the account is closed. */
  enum Membership {
    ENDED
  }

  private static final List<Class<? extends Enum<?>>> KINDS =
      List.of(
          OrderStatus.class,
          Delivery.class,
          PaymentStatus.class,
          Ending.class,
          IssuedCouponStatus.class,
          BalanceEntryType.class,
          Sale.class,
          Discount.class,
          Source.class,
          Membership.class);

  private static final StatusVocabulary BUILT_IN = read();

  private static StatusVocabulary read() {
    Map<StatusValue, Enum<?>> known = new HashMap<>();
    WordList.read("statuses.txt")
        .forEach((meaning, words) -> words.forEach(word -> add(meaning(meaning), word, known)));
    return new StatusVocabulary(Map.copyOf(known), Set.of());
  }

  /** Returns the enum constant for a qualified name such as {@code OrderStatus.PAID}. */
  private static Enum<?> meaning(String name) {
    return KINDS.stream()
        .flatMap(kind -> Stream.of(kind.getEnumConstants()))
        .filter(each -> name.equals(each.getDeclaringClass().getSimpleName() + "." + each.name()))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("unknown meaning: " + name));
  }

  private static void add(Enum<?> meaning, String word, Map<StatusValue, Enum<?>> words) {
    words.put(StatusValue.of(meaning.getDeclaringClass(), word), meaning);
  }

  /** Returns the built-in mappings of unambiguous status values. */
  static StatusVocabulary builtIn() {
    return BUILT_IN;
  }

  /** Returns whether a status value maps to the given meaning. */
  boolean means(String word, Enum<?> meaning) {
    return meaning.equals(meanings.get(StatusValue.of(meaning.getDeclaringClass(), word)));
  }

  StatusVocabulary with(Enum<?> meaning, String... words) {
    Map<StatusValue, Enum<?>> more = new HashMap<>(meanings);
    for (String word : words) {
      add(meaning, word, more);
    }
    return new StatusVocabulary(Map.copyOf(more), explained);
  }

  /**
   * Returns a copy of this vocabulary with an additional user-defined mapping. If no row contains
   * {@code word}, the import report lists the mapping as unused.
   */
  StatusVocabulary explained(Enum<?> meaning, String word) {
    Set<StatusValue> more = new HashSet<>(explained);
    more.add(StatusValue.of(meaning.getDeclaringClass(), word));
    return new StatusVocabulary(with(meaning, word).meanings(), Set.copyOf(more));
  }

  /**
   * Returns a copy of this vocabulary in which the given order statuses mean "paid and shipped".
   */
  StatusVocabulary shipped(String... words) {
    return with(OrderStatus.PAID, words).with(Delivery.SHIPPED, words);
  }

  /**
   * Interprets status values during one pass over the source shop. Counts how often each value
   * occurs, for the import report.
   */
  static final class StatusReader {
    /**
     * The maximum number of distinct values to count, which limits memory use if a status column
     * holds free text.
     */
    private static final int MAX_COUNTED = 200;

    private final StatusVocabulary vocabulary;
    private final Map<String, Long> interpretations = new TreeMap<>();
    private final Set<StatusValue> unused;

    StatusReader(StatusVocabulary vocabulary) {
      this.vocabulary = vocabulary;
      unused = new HashSet<>(vocabulary.explained());
    }

    /**
     * Returns the meaning of a column's value, or null if the value is missing or unknown. An
     * unknown value is reported as a blocking problem.
     */
    <E extends Enum<E>> @Nullable E read(SourceRow row, String column, Class<E> type) {
      String text = row.text(column);
      E meaning = meaning(row, column, type);
      if (text == null) {
        if (row.hasColumn(column)) {
          countInterpretation(row.table() + " without " + column);
        }
        return null;
      }
      String description = isShipped(row) ? meaning + ", shipped" : String.valueOf(meaning);
      if (meaning == null) {
        String what = row.table() + "." + column + " " + text;
        row.report(ImportProblem.UNKNOWN_WORD.of(what, answer(text, type, row)), column);
        row.suppressStatusFindings();
      } else {
        countInterpretation(row.table() + " " + text + " → " + description);
      }
      return meaning;
    }

    private void countInterpretation(String line) {
      if (interpretations.size() < MAX_COUNTED || interpretations.containsKey(line)) {
        interpretations.merge(line, 1L, Long::sum);
      }
    }

    private static String answer(String text, Class<?> type, SourceRow row) {
      String means = "means(\"%s\", %s.…)".formatted(text, type.getSimpleName());
      if (type == OrderStatus.class) {
        return means
            + " (PAID if it still has to be shipped, CANCELLED if it was cancelled and refunded), or shipped(\""
            + text
            + "\") if it was sent";
      }
      String select =
          "select(Table." + SourceTable.constant(row.table()) + ", \"SELECT t.*, … AS %s FROM …\")";
      if (type == Discount.class) {
        return select.formatted("percent") + " and ignore(Table.COUPONS, \"discount_type\")";
      }
      return type == Sale.class ? select.formatted("for_sale") : means;
    }

    /**
     * Like {@link #read}, but does not count the value for the import report, and does not report
     * an unknown value as a problem.
     */
    <E extends Enum<E>> @Nullable E meaning(SourceRow row, String column, Class<E> type) {
      String text = row.text(column);
      if (text == null) {
        return null;
      }
      unused.remove(StatusValue.of(type, text));
      E known = type.cast(vocabulary.meanings().get(StatusValue.of(type, text)));
      return known == null && type == OrderStatus.class && isShipped(row)
          ? type.cast(OrderStatus.PAID)
          : known;
    }

    /**
     * Returns whether the user has mapped any status value to a constant of the given enum type. If
     * so, the user's mappings for that type are assumed to be complete.
     */
    boolean hasCustomMappings(Class<?> type) {
      return vocabulary.explained().stream().anyMatch(word -> word.type() == type);
    }

    /** Returns whether an order's status means that the order was shipped. */
    boolean isShipped(SourceRow row) {
      String text = row.table() == Table.ORDERS ? row.text("status") : null;
      if (text == null) {
        return false;
      }
      Enum<?> delivery = vocabulary.meanings().get(StatusValue.of(Delivery.class, text));
      return delivery == Delivery.SHIPPED || (delivery != null && row.has("shipped_at"));
    }

    /** Returns whether an order's status means "completed", which may or may not be shipped. */
    boolean isDone(SourceRow order) {
      return vocabulary.means(order.textOrEmpty("status"), Delivery.DONE);
    }

    /**
     * Returns whether a payment's status means "cancelled". Such a payment was either refunded or
     * never made.
     */
    boolean isCancelled(SourceRow payment) {
      return meaning(payment, "status", Ending.class) != null;
    }

    /**
     * Returns whether a product is for sale, or whether a coupon can be issued, based on the row's
     * flags and status.
     */
    boolean isForSale(SourceRow row) {
      if (row.isDeleted() || row.has("for_sale")) {
        return !row.isDeleted() && row.is("for_sale", true);
      }
      return !row.is("hidden", true)
          && !row.is("visible", false)
          && read(row, "status", Sale.class) != Sale.CLOSED;
    }

    /** Returns whether an order is not cancelled. */
    boolean isLive(SourceRow order) {
      return meaning(order, "status", OrderStatus.class) != OrderStatus.CANCELLED;
    }

    /** Returns the status values that the user mapped but that occurred in no row. */
    Set<String> unused() {
      return unused.stream().map(StatusValue::text).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns a description of each status value's interpretation, with its number of occurrences.
     */
    Map<String, Long> interpretations() {
      return interpretations;
    }
  }
}
