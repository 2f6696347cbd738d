package io.orderingengine.examples.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.Headers;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A mock of the Toss Payments API with one payment. */
final class MockToss extends MockProvider {
  static final String SECRET = "test_sk_example";
  static final String PAYMENT = "payment_key-1";

  volatile String orderId;
  volatile String status = "IN_PROGRESS";
  volatile String currency = "KRW";
  volatile long total = 1_000;
  volatile boolean isVirtualAccount;
  volatile boolean declines;
  volatile JsonObject refundAccount;

  /** If not null, replaces the response to a confirmation. The confirmation is still processed. */
  volatile Response confirmationError;

  /** If not null, replaces the response to each payment lookup. */
  volatile Response fetchError;

  /**
   * A hook that runs once during the next payment lookup, after the response is built and before it
   * is sent.
   */
  volatile Runnable afterFetch;

  /** The amount that the shop has received, minus refunds. */
  volatile long held;

  private final List<Map<String, Object>> cancels = new ArrayList<>();

  synchronized void deposit() {
    status = "DONE";
    held = total;
  }

  synchronized void takeDepositBack() {
    status = "WAITING_FOR_DEPOSIT";
    held = 0;
  }

  synchronized void cancel(long amount, String reason) {
    held = Math.max(0, held - amount);
    status = held == 0 ? "CANCELED" : "PARTIAL_CANCELED";
    Map<String, Object> cancel = new HashMap<>();
    cancel.put("transactionKey", "cancel-" + cancels.size());
    cancel.put("cancelAmount", amount);
    cancel.put("cancelReason", reason);
    cancel.put("cancelStatus", "DONE");
    cancels.add(cancel);
  }

  synchronized void abortLastCancel() {
    Map<String, Object> cancel = cancels.get(cancels.size() - 1);
    cancel.put("cancelStatus", "ABORTED");
    held += (Long) cancel.get("cancelAmount");
    status = held == total ? "DONE" : "PARTIAL_CANCELED";
  }

  private Map<String, Object> payment() {
    Map<String, Object> payment = new HashMap<>();
    payment.put("paymentKey", PAYMENT);
    payment.put("orderId", orderId);
    payment.put("status", status);
    payment.put("currency", currency);
    payment.put("totalAmount", total);
    payment.put("virtualAccount", isVirtualAccount ? Map.of("bankCode", "88") : null);
    payment.put("cancels", cancels.isEmpty() ? null : cancels);
    return payment;
  }

  synchronized String statusChanged() {
    return GSON.toJson(Map.of("eventType", "PAYMENT_STATUS_CHANGED", "data", payment()));
  }

  String depositCallback() {
    return GSON.toJson(Map.of("orderId", orderId, "status", status, "secret", "ps_1"));
  }

  static Response error(int status, String code) {
    return Response.of(status, Map.of("code", code, "message", "오류"));
  }

  @Override
  Response respond(List<String> path, Headers headers, JsonObject body) {
    String expected = "Basic " + Base64.getEncoder().encodeToString((SECRET + ":").getBytes(UTF_8));
    String resource = String.join("/", path).replace("v1/payments/", "");
    if (!expected.equals(headers.getFirst("Authorization"))) {
      return error(401, "UNAUTHORIZED_KEY");
    } else if (resource.equals("confirm")) {
      Response response = confirm(body);
      return confirmationError == null ? response : confirmationError;
    } else if (resource.equals(PAYMENT + "/cancel")) {
      return refund(body);
    } else if (fetchError != null) {
      return fetchError;
    } else if (!resource.equals(PAYMENT) && !resource.equals("orders/" + orderId)) {
      return error(404, "NOT_FOUND_PAYMENT");
    }
    Response response = Response.of(200, payment());
    Runnable change = afterFetch;
    afterFetch = null;
    if (change != null) {
      change.run();
    }
    return response;
  }

  private Response confirm(JsonObject body) {
    if (!PAYMENT.equals(body.get("paymentKey").getAsString())
        || !orderId.equals(body.get("orderId").getAsString())
        || total != body.get("amount").getAsLong()) {
      return error(400, "INVALID_REQUEST");
    } else if (!status.equals("IN_PROGRESS")) {
      return error(400, "ALREADY_PROCESSED_PAYMENT");
    } else if (declines) {
      status = "ABORTED";
      return error(403, "REJECT_CARD_PAYMENT");
    } else if (isVirtualAccount) {
      status = "WAITING_FOR_DEPOSIT";
    } else {
      deposit();
    }
    return Response.of(200, payment());
  }

  private Response refund(JsonObject body) {
    long amount = body.get("cancelAmount").getAsLong();
    refundAccount = body.getAsJsonObject("refundReceiveAccount");
    if (amount > held || isVirtualAccount != (refundAccount != null)) {
      return error(400, "INVALID_REQUEST");
    }
    cancel(amount, body.get("cancelReason").getAsString());
    return Response.of(200, payment());
  }
}
