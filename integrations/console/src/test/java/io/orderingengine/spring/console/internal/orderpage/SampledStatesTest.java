package io.orderingengine.spring.console.internal.orderpage;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.SampledOrderFixture;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.util.HtmlUtils;

/**
 * Submits every offered action in random states of an order, and compares the amounts of the pages
 * and the export. {@code -Dstates.from} selects the first seed, and {@code -Dstates.seeds} their
 * number.
 */
@Tag("everything")
final class SampledStatesTest {
  private static final List<String> LISTS =
      List.of("reversed-orders", "open-invoices", "refunded-unshipped-orders", "overdue-orders");
  private static final Set<String> WITHOUT_MONEY =
      Set.of("ship", "already-left", "accept", "tracking", "void-shipment", "metadata");

  @Test
  void offeredActionsAreAcceptedAndAmountsAgree() throws Exception {
    Set<List<Object>> states = new HashSet<>();
    Map<String, Integer> actions = new TreeMap<>();
    long first = Long.getLong("states.from", 0);
    for (long seed = first; seed < first + Long.getLong("states.seeds", 30); seed++) {
      var sample = new SampledOrderFixture(seed);
      if (states.add(sample.state())) {
        String name = "seed " + seed + " " + sample.log;
        compareAmounts(sample, name);
        new OrderPageChecks(sample, name).run();
        for (String link : offered(sample)) {
          String action = matches("do=([\\w-]+)", link).findFirst().orElseThrow();
          actions.merge(action, 1, Integer::sum);
          submit(
              new SampledOrderFixture(seed),
              link,
              WITHOUT_MONEY.contains(action),
              name + " " + link);
        }
      }
    }
    assertThat(actions).isNotEmpty();
    System.out.println(states.size() + " distinct states, accepted actions: " + actions);
  }

  @Test
  void receiptsWithTaxAddUp() throws Exception {
    long first = Long.getLong("states.from", 0);
    for (long seed = first; seed < first + Long.getLong("states.seeds", 30); seed++) {
      SampledOrderFixture sample = SampledOrderFixture.withTax(seed);
      assertThat(sample.shop.orderPage(sample.id)).contains("Tax by rate");
      new OrderPageChecks(sample, "seed " + seed + " " + sample.log).run();
    }
  }

  private static Stream<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
  }

  private static List<String> offered(SampledOrderFixture sample) throws Exception {
    var pages = new StringBuilder(sample.shop.orderPage(sample.id));
    for (String list : LISTS) {
      pages.append(sample.shop.page(list));
    }
    return matches("href=\"(act\\?[^\"]*)", pages.toString())
        .map(HtmlUtils::htmlUnescape)
        .distinct()
        .toList();
  }

  private static void compareAmounts(SampledOrderFixture sample, String name) throws Exception {
    ConsoleFixture shop = sample.shop;
    assertThat(Set.copyOf(shop.amounts(sample.id, "Total"))).as(name).hasSize(1);
    // The export counts a refund when it is granted, and the pages when it has left.
    List<Long> refunded = shop.amounts(sample.id, "Refunded").stream().map(Long::valueOf).toList();
    long pending =
        shop.engine.payments().pendingRefunds(sample.id).stream()
            .mapToLong(refund -> refund.amount().amount())
            .sum();
    assertThat(refunded.get(0))
        .as(name)
        .isEqualTo(refunded.get(1))
        .isBetween(refunded.get(2) - pending, refunded.get(2));
    String page = shop.orderPage(sample.id);
    String writtenOff = ConsoleFixture.fact(page, "Written off");
    assertThat(shop.exported("Waived"))
        .as(name)
        .isEqualTo(ConsoleFixture.fact(page, "Waived").replace("-", ""));
    assertThat(shop.exported("Written off")).as(name).isEqualTo(writtenOff);
    assertThat(shop.exported("Amount due"))
        .as(name)
        .isEqualTo(writtenOff.equals("0") ? ConsoleFixture.fact(page, "Amount due") : writtenOff);
  }

  private static void submit(
      SampledOrderFixture sample, String link, boolean isWithoutMoney, String name)
      throws Exception {
    long version = sample.order().version();
    long balance = sample.balance();
    String form = sample.shop.page(link);
    assertThat(textOf(form)).as(name).doesNotContain("is not available");
    boolean asCredit = form.contains("\"refundTo\"") && version % 2 == 0;
    String[] typed = fill(form, asCredit);
    String result = sample.shop.submitForm(form, typed);
    if (result.contains("No unit would be left") || result.contains("would use up its price")) {
      typed = new String[] {"note", "ticket 7", "fee", "1"}; // an edit that removes nothing
      result = sample.shop.submitForm(form, typed);
    }
    if (result.contains("Review the details")) {
      form = result;
      result = sample.shop.submitForm(form, typed);
    }

    assertThat(sample.order().version()).as("%s: %s", name, textOf(result)).isGreaterThan(version);
    new OrderPageChecks(sample, name).run();
    if (asCredit && sample.balance() == balance) {
      assertThat(textOf(form)).as(name).doesNotContainPattern("\\d to the balance");
    } else if (asCredit) {
      assertThat(textOf(form))
          .as(name)
          .contains(": " + (sample.balance() - balance) + " to the balance");
    }
    if (!isWithoutMoney) {
      assertThat(form).as(name).contains("name=\"note\"");
      assertThat(textOf(sample.shop.orderPage(sample.id))).as(name).contains("ticket 7");
    }
  }

  /** Keeps a form's defaults, and enters one unit and a value for each empty field. */
  private static String[] fill(String form, boolean asCredit) {
    List<String> typed =
        new ArrayList<>(
            List.of(
                "note",
                "ticket 7",
                "bankReference",
                "bank",
                "tracking",
                "T1",
                "name",
                "fraud",
                "newKey",
                "phone",
                "newValue",
                "555",
                "refundTo",
                asCredit ? "credit" : ""));
    if (form.contains("name=\"bankReference\"")) {
      typed.addAll(List.of("amount", "30"));
    }
    if (form.contains("value=\"refund\"")) {
      typed.addAll(List.of("amount", "1"));
    }
    if (form.contains("name=\"fee\"") && !form.contains("type=\"number\"")) {
      typed.addAll(List.of("fee", "1"));
    }
    String replacement = matches("<option value=\"(\\d+)", form).findFirst().orElse("");
    matches("name=\"((?:un)?shipped-\\d+)", form)
        .findFirst()
        .ifPresent(row -> typed.addAll(List.of(row, "1", "replacement-" + row, replacement)));
    return typed.toArray(String[]::new);
  }
}
