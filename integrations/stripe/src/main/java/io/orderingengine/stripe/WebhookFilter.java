package io.orderingengine.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.support.ThrottledLogger;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The servlet filter that serves the webhook endpoint. If the application has its own endpoint at
 * the same path, the filter handles the event first and then forwards the request. Thread-safe.
 */
record WebhookFilter(Supplier<StripePayments> stripe, BooleanSupplier hasOwnEndpoint)
    implements Filter {
  private static final ThrottledLogger BLOCKED =
      new ThrottledLogger(System.getLogger("io.orderingengine.stripe"));

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (!(request instanceof HttpServletRequest http) || !http.getMethod().equals("POST")) {
      chain.doFilter(request, response);
      return;
    }
    byte[] body = http.getInputStream().readNBytes(StripeWebhook.MAX_BYTES + 1);
    String signature = http.getHeader("Stripe-Signature");
    int status = stripe.get().handleWebhook(new ByteArrayInputStream(body), signature);
    ((HttpServletResponse) response).setStatus(status);
    if (status == 200 && hasOwnEndpoint.getAsBoolean()) {
      chain.doFilter(
          new BufferedRequest(http, body),
          new AcknowledgingResponse((HttpServletResponse) response));
    }
  }

  /** A request wrapper that serves the already consumed body from a buffer. */
  private static final class BufferedRequest extends HttpServletRequestWrapper {
    private final ByteArrayInputStream body;

    BufferedRequest(HttpServletRequest request, byte[] body) {
      super(request);
      this.body = new ByteArrayInputStream(body);
    }

    @Override
    public BufferedReader getReader() {
      return new BufferedReader(new InputStreamReader(body, UTF_8));
    }

    @Override
    public ServletInputStream getInputStream() {
      return new ServletInputStream() {
        @Override
        public int read() {
          return body.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
          return body.read(buffer, offset, length);
        }

        @Override
        public boolean isFinished() {
          return body.available() == 0;
        }

        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
          throw new IllegalStateException("the webhook's body supports only blocking reads");
        }
      };
    }
  }

  /**
   * A response wrapper that keeps the HTTP status at 200 even if the application's security filters
   * reject the forwarded request.
   */
  private static final class AcknowledgingResponse extends HttpServletResponseWrapper {
    AcknowledgingResponse(HttpServletResponse response) {
      super(response);
    }

    @Override
    public void setStatus(int status) {
      if (passes(status)) {
        super.setStatus(status);
      }
    }

    @Override
    public void sendError(int status) throws IOException {
      if (passes(status)) {
        super.sendError(status);
      }
    }

    @Override
    public void sendError(int status, String message) throws IOException {
      if (passes(status)) {
        super.sendError(status, message);
      }
    }

    @Override
    public void sendRedirect(String location) {
      setStatus(SC_FOUND);
    }

    private static boolean passes(int status) {
      if (status != SC_UNAUTHORIZED && status != SC_FORBIDDEN && status != SC_FOUND) {
        return true;
      }
      BLOCKED.warnOrDebug(
          "your own Stripe webhook endpoint missed an event (status "
              + status
              + "): permit its path in Spring Security, and exempt it from CSRF protection");
      return false;
    }
  }
}
