package io.orderingengine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks which tests share a shop, and when the shop is closed. */
final class OrderingEngineExtensionTest {
  private static void assertClosed(TestShop shop) {
    assertThatIllegalStateException().isThrownBy(() -> shop.user("Ada", 0));
  }

  @Nested
  @ExtendWith(OrderingEngineExtension.class)
  final class ShopPerTest {
    private static final List<TestShop> SEEN = new ArrayList<>();

    private final TestShop constructed;

    ShopPerTest(TestShop shop) {
      constructed = shop;
      SEEN.forEach(OrderingEngineExtensionTest::assertClosed);
    }

    @BeforeEach
    void prepare(TestShop shop) {
      assertThat(shop).isSameAs(constructed);
    }

    @RepeatedTest(2)
    void sameShopIsPassedToConstructorAndTestMethod(TestShop shop) {
      assertThat(shop).isSameAs(constructed);
      assertThat(SEEN).doesNotContain(shop);
      shop.user("Ada", 0);
      SEEN.add(shop);
    }

    @AfterAll
    static void allAreClosed() {
      assertThat(SEEN).hasSize(2).allSatisfy(OrderingEngineExtensionTest::assertClosed);
    }
  }

  @Nested
  @ExtendWith(OrderingEngineExtension.class)
  final class ShopAsMethodParameter {
    private static final List<TestShop> SEEN = new ArrayList<>();

    @RepeatedTest(2)
    void eachTestGetsNewShop(TestShop shop) {
      SEEN.forEach(OrderingEngineExtensionTest::assertClosed);
      assertThat(SEEN).doesNotContain(shop);
      SEEN.add(shop);
    }
  }

  @Nested
  @ExtendWith(OrderingEngineExtension.class)
  @TestInstance(Lifecycle.PER_CLASS)
  final class ShopPerClass {
    private final TestShop constructed;

    ShopPerClass(TestShop shop) {
      constructed = shop;
    }

    @BeforeAll
    void prepare(TestShop shop) {
      assertThat(shop).isSameAs(constructed);
    }

    @RepeatedTest(2)
    void allTestsShareOneShop(TestShop shop) {
      assertThat(shop).isSameAs(constructed);
      shop.user("Ada", 0);
    }
  }

  @Nested
  @ExtendWith(OrderingEngineExtension.class)
  final class ShopFromBeforeAll {
    private static TestShop prepared;

    private final TestShop constructed;

    ShopFromBeforeAll(TestShop shop) {
      constructed = shop;
    }

    @BeforeAll
    static void prepare(TestShop shop) {
      prepared = shop;
    }

    @RepeatedTest(2)
    void allTestsShareOneShop(TestShop shop) {
      assertThat(List.of(constructed, shop)).containsOnly(prepared);
      shop.user("Ada", 0);
    }
  }

  @Nested
  @ExtendWith(OrderingEngineExtension.class)
  final class Outer {
    private final TestShop ofOuter;

    Outer(TestShop shop) {
      ofOuter = shop;
    }

    @Nested
    final class Inner {
      private final TestShop ofInner;

      Inner(TestShop shop) {
        ofInner = shop;
      }

      @Test
      void outerAndNestedTestInstancesShareOneShop(TestShop shop) {
        assertThat(List.of(ofOuter, ofInner)).containsOnly(shop);
      }
    }
  }
}
