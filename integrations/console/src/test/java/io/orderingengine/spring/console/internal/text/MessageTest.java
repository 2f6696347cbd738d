package io.orderingengine.spring.console.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.JournalLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MessageTest {
  private static final Pattern VALUE = Pattern.compile("%,?[ds%]");

  /** Returns the format specifiers in a message, in order. */
  private static List<String> values(String text) {
    return VALUE.matcher(text).results().map(MatchResult::group).toList();
  }

  @Test
  void everyMessageHasSamePlaceholdersInEveryLanguage() {
    for (Locale language : List.of(Locale.ENGLISH, Locale.KOREAN)) {
      for (Message message : Message.values()) {
        assertThat(values(message.in(language)))
            .as("%s in %s", message, language)
            .isEqualTo(values(message.in(Locale.ENGLISH)));
      }
    }
  }

  @Test
  void enumConstantsAndRejectionsHaveLabelsInEveryLanguage() throws IOException {
    List<String> keys = new ArrayList<>();
    for (Class<?> type :
        List.of(
            OrderState.class,
            PaymentStatus.class,
            OrderHistoryType.class,
            PendingRefund.Status.class,
            RepaymentReason.class,
            BalanceEntryType.class,
            IssuedCouponStatus.class,
            EventType.class,
            JournalLine.Type.class)) {
      Stream.of(type.getEnumConstants())
          .forEach(constant -> keys.add(type.getSimpleName() + "." + constant));
    }
    Pattern.compile("(?m)^\\| `([A-Z_]+)`")
        .matcher(Files.readString(Path.of("../../docs/reference/rejections.md")))
        .results()
        .forEach(code -> keys.add("Result." + code.group(1)));

    assertThat(keys).contains("Result.OUT_OF_STOCK");
    for (Locale language : List.of(Locale.ENGLISH, Locale.KOREAN)) {
      assertThat(
              ResourceBundle.getBundle("io.orderingengine.spring.console.messages", language)
                  .keySet())
          .containsAll(keys);
    }
  }
}
