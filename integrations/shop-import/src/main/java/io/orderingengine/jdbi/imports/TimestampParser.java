package io.orderingengine.jdbi.imports;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Parses timestamps that a shop stores as text or numbers. Supports {@code 2026-01-02 03:04:05}
 * with an optional time and zone, {@code 20260102}, {@code 20260102030405}, and seconds,
 * milliseconds or microseconds since the epoch.
 */
final class TimestampParser {
  private static final String DATE = "(19|20)\\d\\d(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])";
  private static final String TIME = "([01]\\d|2[0-3])[0-5]\\d";

  /**
   * The minimum number of digits for a number to be read as epoch seconds. All times since 1973
   * have at least this many digits.
   */
  private static final int FEWEST_SECONDS = 9;

  /**
   * The maximum number of digits in epoch seconds, which suffices until the year 5138. Epoch
   * milliseconds have more digits.
   */
  private static final int MAX_SECONDS = 11;

  private static final int MAX_MILLIS = 14;

  private TimestampParser() {}

  /**
   * Parses a timestamp. Returns null if the text is blank or consists of zeros.
   *
   * @throws RuntimeException if the text is not a timestamp
   */
  static @Nullable Instant parse(@Nullable String written, ZoneId zone) {
    if (written == null || written.isBlank() || written.strip().matches("[0.:\\- ]*")) {
      return null;
    }
    String text = written.strip();
    if (text.matches(DATE)) {
      return day(LocalDate.parse(text, DateTimeFormatter.BASIC_ISO_DATE), zone);
    }
    if (text.matches(DATE + TIME + "([0-5]\\d)?")) {
      String seconds = text.length() == MAX_MILLIS ? text : text + "00";
      return LocalDateTime.parse(seconds, DateTimeFormatter.ofPattern("yyyyMMddHHmmss"))
          .atZone(zone)
          .toInstant();
    }
    return text.matches("\\d+(\\.\\d+)?") ? since1970(new BigDecimal(text)) : iso(text, zone);
  }

  private static Instant since1970(BigDecimal number) {
    int digits = number.precision() - number.scale();
    if (digits < FEWEST_SECONDS) {
      throw new IllegalArgumentException(number + " is too small to be a Unix timestamp");
    }
    int shift = digits <= MAX_SECONDS ? 6 : digits <= MAX_MILLIS ? 3 : 0;
    long micros = number.movePointRight(shift).longValue();
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  private static Instant iso(String text, ZoneId zone) {
    String iso =
        text.replaceFirst("^(\\d{4})[/.](\\d\\d)[/.](\\d\\d)", "$1-$2-$3")
            .replaceFirst("(?<=\\d) +(?=\\d)", "T")
            .replace(" ", "");
    if (!iso.contains("T")) {
      return day(LocalDate.parse(iso), zone);
    }
    return iso.matches(".*T.*([Zz]|[+-]\\d\\d(:?\\d\\d)?)")
        ? OffsetDateTime.parse(
                iso.replaceFirst("([+-]\\d\\d)$", "$1:00")
                    .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"))
            .toInstant()
        : LocalDateTime.parse(iso).atZone(zone).toInstant();
  }

  private static Instant day(LocalDate day, ZoneId zone) {
    return day.atStartOfDay(zone).toInstant();
  }
}
