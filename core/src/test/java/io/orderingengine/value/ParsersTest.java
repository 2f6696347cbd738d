package io.orderingengine.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fuzzes the parsers for text from URLs and forms. Each input must either round-trip exactly or be
 * rejected with the name of the invalid field.
 */
class ParsersTest {
  private static final int TEXTS = 20_000;
  private static final String MUTATION_CHARACTERS = "0123456789-+_. ,eExn\0\n٣９０x\uD83E";
  private static final Map<String, Function<String, Object>> PARSERS =
      Map.of(
          "money", Money::of,
          "user", UserId::of,
          "order", OrderId::of,
          "option", ProductOptionId::of,
          "page", text -> PageRequest.of(text).token());
  private static final List<String> VALID =
      List.of(
          "17",
          "0",
          String.valueOf(Long.MAX_VALUE),
          PageRequest.newestFirst(20).token(),
          new PageRequest(20, true, new Position(Instant.EPOCH, 7), Money.of(-5), -9L).token(),
          PageRequest.oldestFirst(1_000)
              .after(new Position(Instant.parse("2026-01-02T03:04:05.678901Z"), 77))
              .token());

  /** Returns a valid input with up to three characters replaced, inserted or deleted. */
  private static String mutatedInput(Random random) {
    var text = new StringBuilder(VALID.get(random.nextInt(VALID.size())));
    for (int i = random.nextInt(4); i > 0; i--) {
      int at = random.nextInt(text.length() + 1);
      char any = MUTATION_CHARACTERS.charAt(random.nextInt(MUTATION_CHARACTERS.length()));
      if (random.nextBoolean() || at == text.length()) {
        text.insert(at, any);
      } else if (random.nextBoolean()) {
        text.setCharAt(at, any);
      } else {
        text.deleteCharAt(at);
      }
    }
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"money", "user", "order", "option", "page"})
  @Tag("everything")
  void fuzzedInputIsEitherParsedExactlyOrRejected(String parser) {
    var random = new Random(parser.hashCode());
    int read = 0;
    for (int i = 0; i < TEXTS; i++) {
      String text = mutatedInput(random);
      try {
        assertThat(PARSERS.get(parser).apply(text)).hasToString(text);
        read++;
      } catch (InvalidArgumentException invalid) {
        assertThat(invalid.field()).isNotBlank();
      }
    }
    assertThat(read).as("texts that were read").isBetween(TEXTS / 20, TEXTS - TEXTS / 20);
  }
}
