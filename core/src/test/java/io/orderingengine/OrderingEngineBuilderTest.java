package io.orderingengine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OrderingEngineBuilderTest {

  @Test
  void buildThrowsIfStoreIsMissing() {
    assertThatThrownBy(() -> OrderingEngine.builder().build())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("store");
  }
}
