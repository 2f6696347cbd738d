package io.orderingengine.spring.console.internal.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Table;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.MoneyFormFixture;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.util.HtmlUtils;

/** Tests the rules that hold for every page and form. */
final class AllFormsTest extends MoneyFormFixture {

  private static final String ERROR = Message.ERROR.in(Locale.ENGLISH, "");

  private static final Set<String> ACTIONS_WITHOUT_MONEY =
      Set.of(
          "stop-coupon",
          "stop-issuing",
          "sale",
          "on-sale",
          "price",
          "stock",
          "incoming",
          "product-external-id",
          "option-external-id",
          "coupon-external-id",
          "accept",
          "hold",
          "release",
          "metadata",
          "ship",
          "ship-orders",
          "already-left",
          "void-shipment",
          "tracking",
          "retry-event",
          "retry-events",
          "not-refunded");

  @ParameterizedTest
  @MethodSource("moneyForms")
  void formTakesEffectEvenIfEveryCallAfterItsCommitFails(MoneyForm form) throws Exception {
    List<String> input = form.input().apply(this);
    String[] typed =
        Stream.concat(input.stream().skip(1), Stream.of("note", "asked by phone"))
            .toArray(String[]::new);
    List<Object> before = rows();
    String page = shop.page("act?do=" + form.action() + "&" + input.get(0));
    assertThat(rows()).as("the rows after the dry runs").isEqualTo(before);
    fails = method -> !rows().equals(before);

    for (int step = 0; step < 3 && rows().equals(before); step++) {
      MockHttpServletResponse response = shop.send(ConsoleFixture.form(page, typed));
      assertThat(response.getStatus()).isIn(200, 303);
      page = response.getContentAsString();
    }

    assertThat(rows()).isNotEqualTo(before);
  }

  @Test
  void scriptsRefundSucceedsIfOrdersCannotBeListed() throws Exception {
    Order order = paid();
    fails = method -> method.getName().equals("page");

    MockHttpServletResponse response =
        shop.send(
            post("/ordering-engine/act")
                .param("do", "refund")
                .param("id", "" + order.id())
                .param("amount", "500")
                .param("refundTo", "credit"));

    assertThat(response.getStatus()).isEqualTo(303);
    assertThat(shop.find(order).refundedAmount()).isEqualTo(Money.of(500));
  }

  @Test
  void everyActionIsAMoneyFormOrMovesNoMoney() {
    assertThat(actionCodes())
        .containsOnly(
            Stream.concat(moneyForms().map(MoneyForm::action), ACTIONS_WITHOUT_MONEY.stream())
                .toArray(String[]::new));
  }

  @Test
  void everyPageLinkFormAndExportWorks() throws Exception {
    shop.engine.coupons().create(NewCoupon.percent(10, 9).named("Spring")).orElseThrow();
    for (MoneyForm form : moneyForms().toList()) {
      assertThat(form.input().apply(this)).isNotEmpty();
    }

    assertThat(crawl()).hasSizeGreaterThan(100);
    assertThat(shop.page("reports.csv").lines()).hasSize(31);
    assertThat(shop.page("orders.csv").lines())
        .hasSize(1 + store.queries().chunk(Table.ORDERS, 0, 99).size());
  }

  /** Opens each route and each link, submits each form of an action, and returns the addresses. */
  private Set<String> crawl() throws Exception {
    Deque<String> open = new ArrayDeque<>(ConsoleFixture.paths(shop.routes));
    Set<String> seen = new HashSet<>(open);
    List<String> forms = new ArrayList<>();
    while (!open.isEmpty()) {
      String address = open.remove();
      MockHttpServletResponse response =
          shop.send(get(URI.create("/ordering-engine/").resolve(address)));
      String page = response.getContentAsString();
      assertThat(page).as(address).doesNotContain("incomplete", ERROR);
      assertThat(response.getStatus()).as(address).isEqualTo(address.equals("act") ? 400 : 200);

      if (address.startsWith("act?") && page.indexOf("<form", page.indexOf("<main")) > 0) {

        forms.add(page);
      }
      Pattern.compile("<a [^>]*href=\"([^\"#]+)")
          .matcher(page)
          .results()
          .map(link -> HtmlUtils.htmlUnescape(link.group(1)))
          .filter(seen::add)
          .forEach(open::add);
    }
    for (String form : forms) {
      assertThat(shop.submitForm(form))
          .doesNotContain(ERROR, Message.OUTCOME_UNKNOWN.in(Locale.ENGLISH));
    }
    return seen;
  }
}
