package io.orderingengine.httprush;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;

/**
 * One visitor's connection and cookies. The JDK's client would need threads for each visitor, or
 * share connections between visitors. Gives up after 15 seconds.
 */
final class LoopbackClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 15_000;

  final Map<String, String> cookies = new HashMap<>();
  private final int port;
  private Socket socket = new Socket();
  private InputStream in = InputStream.nullInputStream();

  record Response(int status, Map<String, String> headers, String body) {
    String header(String name) {
      return headers.getOrDefault(name, "");
    }
  }

  LoopbackClient(int port) {
    this.port = port;
  }

  /** Sends a GET if the form is empty, and otherwise a POST. */
  Response send(String path, String form) throws IOException {
    if (!socket.isConnected()) {
      socket.setSoLinger(true, 0); // frees the port at once
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
      in = new BufferedInputStream(socket.getInputStream(), 2_048);
    }
    String request =
        String.join(
            "\r\n",
            (form.isEmpty() ? "GET " : "POST ") + path + " HTTP/1.1",
            "Host: localhost",
            "Cookie: " + String.join("; ", cookies.values()),
            "Content-Type: application/x-www-form-urlencoded",
            "Content-Length: " + form.length(),
            "",
            form);
    socket.getOutputStream().write(request.getBytes(UTF_8));
    int status = Integer.parseInt(line().substring(9, 12));
    Map<String, String> headers = headers();
    String length = headers.get("Content-Length");
    byte[] body = length == null ? chunks() : in.readNBytes(Integer.parseInt(length));
    return new Response(status, headers, new String(body, UTF_8));
  }

  private Map<String, String> headers() throws IOException {
    Map<String, String> headers = new HashMap<>();
    for (String line = line(); !line.isEmpty(); line = line()) {
      String[] header = line.split(":", 2);
      String value = header[1].strip();
      headers.put(header[0], value);
      if (header[0].equals("Set-Cookie")) {
        cookies.put(value.split("=", 2)[0], value.split(";", 2)[0]);
      }
    }
    return headers;
  }

  private byte[] chunks() throws IOException {
    var body = new ByteArrayOutputStream();
    int length;
    do {
      length = Integer.parseInt(line(), 16);
      body.write(in.readNBytes(length));
      var unused = line();
    } while (length > 0);
    return body.toByteArray();
  }

  private String line() throws IOException {
    var text = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      text.append((char) next);
    }
    return text.toString().strip();
  }

  /** Closes the connection. The next request opens another one, with the same cookies. */
  @Override
  public void close() throws IOException {
    socket.close();
    socket = new Socket();
  }
}
