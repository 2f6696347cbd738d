package io.orderingengine.internal.sales;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spi.SalesRow;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SalesTallyTest {
  private static SalesTally read(List<String> texts) {
    return SalesTally.of(texts.stream().map(text -> new SalesRow(1, text, Instant.EPOCH)).toList());
  }

  @Test
  void serializesOneNetTotalPerProduct() {
    var tally = new SalesTally();
    tally.add(17, 3);
    tally.add(4, 9);
    tally.add(17, -4);
    tally.add(5, 2);
    tally.add(5, -2);
    assertThat(tally.texts()).containsExactly("4:9 17:-1");
  }

  @Test
  void bestSellersAreRankedByUnitsSold() {
    assertThat(read(List.of("9:5 4:9 3:-7 8:5", "1:1 2:0")).top(3))
        .containsExactly(Map.entry(4L, 9L), Map.entry(8L, 5L), Map.entry(9L, 5L));
  }

  @Test
  void detectsRowsThatNeedCompaction() {
    assertThat(read(List.of("1:1", "1:2")).isFragmented()).isTrue();
    assertThat(read(List.of("1:1", "1:-1")).isFragmented()).isTrue();
    assertThat(read(List.of("1:1", "2:2")).isFragmented()).isTrue();
    assertThat(read(List.of("1:1")).isFragmented()).isFalse();
    assertThat(read(List.of()).isFragmented()).isFalse();
    var tally = new SalesTally();
    LongStream.range(100_000, 101_000).forEach(product -> tally.add(product, 10));
    List<String> full = tally.texts();
    assertThat(read(full).isFragmented()).isFalse();
    assertThat(read(Collections.nCopies(9, full).stream().flatMap(List::stream).toList()))
        .matches(SalesTally::isFragmented, "is scattered");
  }

  @Test
  void totalsSurviveSerializationRoundTrip() {
    var random = new SplittableRandom(7);
    for (int products = 0; products < 200; products++) {
      var tally = new SalesTally();
      for (int i = 0; i < products; i++) {
        tally.add(random.nextLong(Long.MAX_VALUE) >>> random.nextInt(60), random.nextLong(-9, 999));
      }
      List<String> texts = tally.texts();
      assertThat(texts).allMatch(text -> text.length() <= 255 && !text.isEmpty());
      assertThat(read(texts).texts()).isEqualTo(texts);
      assertThat(read(texts).top(200)).isEqualTo(tally.top(200));
    }
  }
}
