package io.orderingengine.spring.console.internal.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.PageResponse;
import io.orderingengine.spring.console.internal.page.SubmissionCache;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SingleActionTest {

  @Test
  void submissionTimesOutWhenDatabaseHangs() {
    var hanging = new CompletableFuture<PreparedAction>();
    var action =
        new SingleAction(
            Message.REFUND_ORDER,
            context -> hanging.join(),
            new PageReadLimiter(),
            new ActionLog(Clock.systemUTC()),
            new SubmissionCache(),
            Duration.ofMillis(1));

    PageResponse reply =
        action.submit(
            new PageContext(
                Locale.ENGLISH, Map.of("key", "k"), Html.NOTHING, new MoneyFormat(null), "olga"));
    hanging.cancel(true);

    assertThat(reply.status().value()).isEqualTo(503);
    assertThat(reply.content().markup()).contains("moved no money", "Submit again");
  }
}
