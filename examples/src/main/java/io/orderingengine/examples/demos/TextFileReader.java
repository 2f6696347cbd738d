package io.orderingengine.examples.demos;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a text file, and detects the encodings that spreadsheets use: UTF-8, UTF-16 and
 * Windows-1252.
 */
final class TextFileReader {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final int SAMPLE = 1_000;

  private TextFileReader() {}

  static String read(Path path) throws IOException {
    byte[] bytes = Files.readAllBytes(path);
    String text = new String(bytes, encoding(bytes));
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  private static Charset encoding(byte[] bytes) {
    if (hasZeros(bytes, 1)) {
      return StandardCharsets.UTF_16LE;
    }
    if (hasZeros(bytes, 0)) {
      return StandardCharsets.UTF_16BE;
    }
    try {
      StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return StandardCharsets.UTF_8;
    } catch (CharacterCodingException notUtf8) {
      return WINDOWS;
    }
  }

  /**
   * Returns whether most byte pairs have a zero at {@code offset}, as Latin letters and digits do
   * in UTF-16.
   */
  private static boolean hasZeros(byte[] bytes, int offset) {
    int pairs = Math.min(bytes.length, SAMPLE) / 2;
    int zeros = 0;
    for (int i = 0; i < pairs; i++) {
      zeros += bytes[2 * i + offset] == 0 ? 1 : 0;
    }
    return pairs > 0 && zeros > pairs / 2;
  }
}
