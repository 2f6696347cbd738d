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
  private static final String FORWARDED = WebhookFilter.class.getName();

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
      var forwarded = new BufferedRequest(http, body);
      request.setAttribute(FORWARDED, forwarded);
      chain.doFilter(
          forwarded, new AcknowledgingResponse((HttpServletResponse) response, forwarded));
    }
  }

  /** Records that a request has passed all filters and interceptors. */
  static void endpointReached(HttpServletRequest request) {
    if (request.getAttribute(FORWARDED) instanceof BufferedRequest forwarded) {
      forwarded.hasReachedEndpoint = true;
    }
  }

  /**
   * Records that the application's endpoint has thrown. The status is then 500, unless an exception
   * handler sets another. Does nothing for other requests.
   */
  static void endpointFailed(HttpServletRequest request, HttpServletResponse response) {
    if (request.getAttribute(FORWARDED) instanceof BufferedRequest forwarded) {
      forwarded.hasReachedEndpoint = true;
      response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
    }
  }

  /** A request wrapper that serves the already consumed body from a buffer. */
  private static final class BufferedRequest extends HttpServletRequestWrapper {
    private final ByteArrayInputStream body;
    private volatile boolean hasReachedEndpoint;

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
   * reject the forwarded request. The endpoint's own status always reaches Stripe.
   */
  private static final class AcknowledgingResponse extends HttpServletResponseWrapper {
    private final BufferedRequest request;

    AcknowledgingResponse(HttpServletResponse response, BufferedRequest request) {
      super(response);
      this.request = request;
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

    private boolean passes(int status) {
      if (request.hasReachedEndpoint
          || (status != SC_UNAUTHORIZED && status != SC_FORBIDDEN && status != SC_FOUND)) {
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
