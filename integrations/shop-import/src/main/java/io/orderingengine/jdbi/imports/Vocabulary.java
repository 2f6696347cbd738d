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
 * The meanings of the values in an existing shop's status columns, ignoring case. Only unambiguous
 * words are built in; the application explains the others.
 */
record Vocabulary(Map<Word, Enum<?>> meanings, Set<Word> explained) {
  /** A word in upper case, and the enum type of its meaning. */
  record Word(Class<?> type, String text) {
    static Word of(Class<?> type, String text) {
      return new Word(type, text.strip().toUpperCase(Locale.ROOT));
    }
  }

  /** What an order status can also say about shipping. */
  private enum Delivery {
    SHIPPED,
    /**
     * Completed. This means shipped if the order has a shipping time; otherwise it may only be
     * paid.
     */
    DONE
  }

  /** Marks a payment as cancelled, which can mean either refunded or never made. */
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

  /** From where a payment came. */
  enum Source {
    BALANCE,
    OUTSIDE
  }

  /** Whether a user has left the shop. */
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

  private static final Vocabulary USUAL = read();

  private static Vocabulary read() {
    Map<Word, Enum<?>> known = new HashMap<>();
    WordList.read("statuses.txt")
        .forEach((meaning, words) -> words.forEach(word -> add(meaning(meaning), word, known)));
    return new Vocabulary(Map.copyOf(known), Set.of());
  }

  /** The constant with a name such as {@code OrderStatus.PAID}. */
  private static Enum<?> meaning(String name) {
    return KINDS.stream()
        .flatMap(kind -> Stream.of(kind.getEnumConstants()))
        .filter(each -> name.equals(each.getDeclaringClass().getSimpleName() + "." + each.name()))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("unknown meaning: " + name));
  }

  private static void add(Enum<?> meaning, String word, Map<Word, Enum<?>> words) {
    words.put(Word.of(meaning.getDeclaringClass(), word), meaning);
  }

  /** Returns the built-in vocabulary of unambiguous words. */
  static Vocabulary usual() {
    return USUAL;
  }

  /** Whether a word has this meaning. */
  boolean means(String word, Enum<?> meaning) {
    return meaning.equals(meanings.get(Word.of(meaning.getDeclaringClass(), word)));
  }

  Vocabulary with(Enum<?> meaning, String... words) {
    Map<Word, Enum<?>> more = new HashMap<>(meanings);
    for (String word : words) {
      add(meaning, word, more);
    }
    return new Vocabulary(Map.copyOf(more), explained);
  }

  /** Adds a word that the application explains. The report lists it if no row has it. */
  Vocabulary explained(Enum<?> meaning, String word) {
    Set<Word> more = new HashSet<>(explained);
    more.add(Word.of(meaning.getDeclaringClass(), word));
    return new Vocabulary(with(meaning, word).meanings(), Set.copyOf(more));
  }

  /** Adds words that mean that an order was paid and shipped. */
  Vocabulary shipped(String... words) {
    return with(OrderStatus.PAID, words).with(Delivery.SHIPPED, words);
  }

  /** Reads words, and remembers how it understood them. */
  static final class Reader {
    /** Limits memory use when a status column turns out to hold free text. */
    private static final int KEPT = 200;

    private final Vocabulary vocabulary;
    private final Map<String, Long> understood = new TreeMap<>();
    private final Set<Word> unused;

    Reader(Vocabulary vocabulary) {
      this.vocabulary = vocabulary;
      unused = new HashSet<>(vocabulary.explained());
    }

    /** Returns the meaning of a column's value, or null if the value is missing or unknown. */
    <E extends Enum<E>> @Nullable E read(OldRow row, String column, Class<E> type) {
      String text = row.text(column);
      E meaning = meaning(row, column, type);
      if (text == null) {
        if (row.mayHave(column)) {
          understand(row.table() + " without " + column);
        }
        return null;
      }
      String told = isShipped(row) ? meaning + ", shipped" : String.valueOf(meaning);
      if (meaning == null) {
        String what = row.table() + "." + column + " " + text;
        row.report(Problem.UNKNOWN_WORD.of(what, answer(text, type, row)), column);
        row.mute();
      } else {
        understand(row.table() + " " + text + " → " + told);
      }
      return meaning;
    }

    private void understand(String line) {
      if (understood.size() < KEPT || understood.containsKey(line)) {
        understood.merge(line, 1L, Long::sum);
      }
    }

    private static String answer(String text, Class<?> type, OldRow row) {
      String means = "means(\"%s\", %s.…)".formatted(text, type.getSimpleName());
      if (type == OrderStatus.class) {
        return means
            + " (CANCELLED if it was cancelled and refunded), or shipped(\""
            + text
            + "\") if it was paid and sent";
      }
      String select =
          "select(Table." + OldTable.constant(row.table()) + ", \"SELECT t.*, … AS %s FROM …\")";
      if (type == Discount.class) {
        return select.formatted("percent") + " and ignore(Table.COUPONS, \"discount_type\")";
      }
      return type == Sale.class ? select.formatted("for_sale") : means;
    }

    /** Like {@link #read}, but does not count the word or report an unknown one. */
    <E extends Enum<E>> @Nullable E meaning(OldRow row, String column, Class<E> type) {
      String text = row.text(column);
      if (text == null) {
        return null;
      }
      unused.remove(Word.of(type, text));
      E known = type.cast(vocabulary.meanings().get(Word.of(type, text)));
      return known == null && type == OrderStatus.class && isShipped(row)
          ? type.cast(OrderStatus.PAID)
          : known;
    }

    /**
     * Whether the application has explained any word of this type. If so, it is assumed to have
     * explained all that matter.
     */
    boolean knowsAll(Class<?> type) {
      return vocabulary.explained().stream().anyMatch(word -> word.type() == type);
    }

    /** Whether an order says that it was shipped. */
    boolean isShipped(OldRow row) {
      String text = row.table() == Table.ORDERS ? row.text("status") : null;
      if (text == null) {
        return false;
      }
      Enum<?> delivery = vocabulary.meanings().get(Word.of(Delivery.class, text));
      return delivery == Delivery.SHIPPED || (delivery != null && row.has("shipped_at"));
    }

    /** Whether a payment was cancelled, perhaps before it was made. */
    boolean isCancelled(OldRow payment) {
      return meaning(payment, "status", Ending.class) != null;
    }

    /**
     * Whether a product can be bought, or a coupon issued, according to its flags or its status.
     */
    boolean isForSale(OldRow row) {
      if (row.isDeleted() || row.has("for_sale")) {
        return !row.isDeleted() && row.is("for_sale", true);
      }
      return !row.is("hidden", true)
          && !row.is("visible", false)
          && read(row, "status", Sale.class) != Sale.CLOSED;
    }

    /** Whether an order was not cancelled. */
    boolean isLive(OldRow order) {
      return meaning(order, "status", OrderStatus.class) != OrderStatus.CANCELLED;
    }

    /** Words that were explained, but do not occur. */
    Set<String> unused() {
      return unused.stream().map(Word::text).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Each word with its meaning, and how often it was read. */
    Map<String, Long> understood() {
      return understood;
    }
  }
}
