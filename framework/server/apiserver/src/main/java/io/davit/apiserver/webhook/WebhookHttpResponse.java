package io.davit.apiserver.webhook;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.json.Unicode;
import io.davit.registry.webhook.WebhookCallException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A webhook's raw HTTP response. */
record WebhookHttpResponse(int code, String contentType, String location, String retryAfter, byte[] body) {

    private static final int MAX_BODY_BYTES = 64 << 20;

    /** Reads the body to its end. */
    static WebhookHttpResponse read(ClassicHttpResponse response) throws IOException {
        HttpEntity entity = response.getEntity();
        byte[] body = entity == null ? new byte[0] : entity.getContent().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new WebhookCallException("the response is larger than " + MAX_BODY_BYTES + " bytes");
        }
        return new WebhookHttpResponse(
                response.getCode(),
                header(response, HttpHeaders.CONTENT_TYPE),
                header(response, HttpHeaders.LOCATION),
                header(response, HttpHeaders.RETRY_AFTER),
                body);
    }

    private static String header(ClassicHttpResponse response, String name) {
        Header header = response.getFirstHeader(name);
        return header == null ? "" : header.getValue();
    }

    boolean isRedirect() {
        return !location.isEmpty() && ((code >= 301 && code <= 303) || preservesMethod());
    }

    /** Returns whether this redirect repeats the request. The others turn it into a GET request. */
    boolean preservesMethod() {
        return code == 307 || code == 308;
    }

    /** Returns how long to wait before a retry, or null if the webhook requests none. */
    @Nullable
    Duration retryDelay() {
        return (code == 429 || code >= 500) && retryAfter.matches("[0-9]{1,9}")
                ? Duration.ofSeconds(Long.parseLong(retryAfter))
                : null;
    }

    ObjectNode parseBody() {
        if (code < 200 || code > 206) {
            throw new WebhookCallException(errorMessage());
        }
        if (body.length == 0) {
            throw new WebhookCallException(
                    "0-length response with status code: " + code + " and content type: " + contentType);
        }
        try {
            return Json.parseObject(Unicode.json(body));
        } catch (ApiException e) {
            throw new WebhookCallException("couldn't get version/kind; json parse error: " + e.message());
        }
    }

    /** Describes an error response as client-go does, using the message of a Status body if there is one. */
    private String errorMessage() {
        // only text bodies are included
        String text = contentType.startsWith("text/") ? new String(body, StandardCharsets.UTF_8).strip() : "";
        String statusMessage = statusMessage();
        if (statusMessage != null) {
            return statusMessage;
        }
        return switch (code) {
            case 400 -> "the server rejected our request for an unknown reason";
            case 401 -> "the server has asked for the client to provide credentials";
            case 403 -> text.isEmpty() ? "unknown" : text;
            case 404 -> "the server could not find the requested resource";
            case 405 -> "the server does not allow this method on the requested resource";
            case 429 -> "the server has received too many requests and has asked us to try again later";
            case 503 -> "the server is currently unable to handle the request";
            default ->
                code >= 500
                        ? "an error on the server (" + Json.quote(text.isEmpty() ? "unknown" : text)
                                + ") has prevented the request from succeeding"
                        : "the server responded with the status code " + code + " but did not return more information";
        };
    }

    private @Nullable String statusMessage() {
        try {
            ObjectNode status = Json.parseObject(Unicode.json(body));
            String message = status.path("message").asString("");
            return status.path("kind").asString("").equals("Status") && !message.isEmpty() ? message : null;
        } catch (ApiException e) {
            return null;
        }
    }
}
