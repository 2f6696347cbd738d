package io.orderingengine.spring.console.internal.orderlist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ConsoleServer;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

final class OrderExportTest {
  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final ProductOptionId mug = shop.mug(3_850);

  private Order buy(UserId customer) {
    return shop.engine.orders().checkout(Checkout.by(customer).item(mug, 1)).orElseThrow();
  }

  private void buyMany(int orders) {
    UserId ada = shop.customer("Ada", 10_000_000);
    IntStream.range(0, orders).forEach(i -> buy(ada));
  }

  private MockHttpServletResponse export(String query) throws Exception {
    return shop.send(get("/ordering-engine/orders.csv" + query));
  }

  @Test
  void fileIsUtf8WithByteOrderMarkAndPlainAmounts() throws Exception {
    Order order = buy(shop.customer("김민지, \"MJ\"", 10_000));
    shop.language = "ko";
    MockHttpServletResponse file = export("");

    assertThat(file.getHeader("Content-Disposition"))
        .isEqualTo("attachment; filename=\"orders-2026-03-01.csv\"");
    assertThat(file.getContentAsByteArray()).startsWith(0xEF, 0xBB, 0xBF);
    assertThat(file.getContentAsString())
        .contains("\"주문\",\"외부 번호\",\"생성 일시 (Asia/Seoul)\",")
        .endsWith(
            "\r\n%s,,\"2026-03-01 21:00:00\",\"발송 대기\",%s,\"김민지, \"\"MJ\"\"\",\"1 × Mug\",0.00,0.00,38.50,0.00,0.00,38.50,0.00,0.00,38.50,0.00,0.00,\"1 × Mug\",0.00,0.00,0.00,,,,,\"2026-03-01 21:00:00\",,\r\n"
                .formatted(order.id(), order.userId()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "=1+1|'=1+1",
        "+1|'+1",
        "-1|'-1",
        "@SUM(A1)|'@SUM(A1)",
        "＝1|'＝1",
        "` =1`|' =1",
        "a;=1|a;'=1",
        "a;\"=1|a;'\"\"=1",
        "Anne-Marie|Anne-Marie"
      })
  void formulaInCustomerNameIsEscaped(String name, String cell) throws Exception {
    buy(shop.customer(name, 10_000));
    assertThat(export("").getContentAsString()).contains(",\"" + cell + "\",");
  }

  @Test
  void taxAndAddressFollowTheOtherColumns() throws Exception {
    Checkout cart =
        Checkout.by(shop.customer("Ada", 10_000))
            .item(mug, 2)
            .tax(TaxRates.percentAdded(10))
            .metadata("street", "=1 Main St,\nrear")
            .metadata("postcode", "01234")
            .metadata("note", "rude");
    Order order = shop.engine.orders().checkout(cart).orElseThrow();
    shop.engine
        .orders()
        .grantRefund(
            order.id(),
            NewRefund.empty().item(ReturnedItem.toStock(mug, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    var rules = new ActionRules(Money.ZERO, null, Set.of(), List.of("street", "postcode", "city"));

    assertThat(ConsoleFixture.withRules(store, rules).page("orders.csv"))
        .contains(
            "to items\",\"Tax\",\"Tax in credit notes\",\"street\",\"postcode\",\"city\",\"Tax in revenue\","
                + "\"Paid in full (Asia/Seoul)\",\"Payment reference\",\"Email\"\r\n")
        .endsWith(",770,385,\"'=1 Main St, rear\",\"01234\",,385,\"2026-03-01 21:00:00\",,\r\n");
    assertThat(shop.page("orders.csv"))
        .contains(",\"address\",", ",7.70,3.85,,")
        .doesNotContain("rude");
  }

  @Test
  void exportUsesWhatTheFormShows() throws Exception {
    buyMany(1);
    String list = shop.page("orders");
    assertThat(shop.export(list, "orders.csv").lines()).hasSize(2);
    assertThat(shop.export(list, "orders.csv", "first", "2026-03-02").lines()).hasSize(1);
  }

  @Test
  void exportContainsEveryMatchingOrderOnce() throws Exception {
    buyMany(1_000);
    shop.engine.catalog().adjustStock(mug, 9).orElseThrow();
    Order large =
        shop.engine.orders().place(Checkout.by(shop.customer("Bob", 0)).item(mug, 2)).orElseThrow();
    buyMany(2);

    String small = shop.export(shop.page("orders?most=50"), "orders.csv");
    assertThat(small.lines()).hasSize(1 + 1_002).doesNotHaveDuplicates();
    assertThat(export("?least=50").getContentAsString().lines().skip(1))
        .singleElement()
        .asString()
        .startsWith(large.id() + ",");
  }

  @Test
  void errorStatusIsReturnedWhenExportCannotStart() throws Exception {
    MockHttpServletResponse invalid = export("?least=x");
    assertThat(invalid.getStatus()).isEqualTo(400);
    assertThat(invalid.getHeader("Content-Disposition")).isNull();
    store.failQueriesAfter(0);
    assertThat(export("").getStatus()).isEqualTo(503);
    shop.user = "guest";
    shop.role = "CUSTOMER";
    assertThat(export("").getStatus()).isEqualTo(403);
  }

  /**
   * An application's catch-all exception handler, which must not turn a failed download into a
   * normal response.
   */
  @RestControllerAdvice
  static final class CatchAll {
    @ExceptionHandler
    String handle(Exception failure) {
      return "sorry";
    }
  }

  @Test
  void downloadIsAbortedWhenQueryFailsDuringStreaming(@TempDir Path folder) throws Exception {
    buyMany(600);
    try (var server = new ConsoleServer(shop, folder, CatchAll.class)) {
      var address = URI.create("http://127.0.0.1:" + server.port() + "/ordering-engine/orders.csv");
      var received = new ByteArrayOutputStream();
      store.failQueriesAfter(7); // the first batch, and what its columns need
      try (InputStream body = address.toURL().openStream()) {
        assertThatThrownBy(() -> body.transferTo(received)).isInstanceOf(IOException.class);
      }
      assertThat(received.toString(StandardCharsets.UTF_8).lines())
          .hasSize(1 + 500 + 1)
          .endsWith("\"ERROR: This file is incomplete. Export it again.\"");
    }
  }
}
