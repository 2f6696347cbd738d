package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Tests that every record of the public API survives a JSON round trip. */
class RecordJsonRoundTripTest {
  private static final ObjectMapper JACKSON_2 = new ObjectMapper().findAndRegisterModules();
  private static final JsonMapper JACKSON_3 =
      JsonMapper.builder()
          .findAndAddModules()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  @ParameterizedTest
  @MethodSource("io.orderingengine.spring.SampleRecords#records")
  void recordSurvivesJsonRoundTrip(Class<?> type) throws Exception {
    for (boolean whole : new boolean[] {true, false}) {
      Object value = SampleRecords.sample(type, whole);
      assertThat(JACKSON_2.readValue(JACKSON_2.writeValueAsString(value), type)).isEqualTo(value);
      assertThat(JACKSON_3.readValue(JACKSON_3.writeValueAsString(value), type)).isEqualTo(value);
    }
  }
}
