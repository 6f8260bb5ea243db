package org.example.account;

import io.davit.operator.Stalled;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** A client of the account service, whose requests and responses are plain text. */
@Component
class AccountClient {

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI url;

    AccountClient(@Value("${accounts.url}") URI url) {
        this.url = url;
    }

    /** Returns the new account's ID. A repeated request with the same key returns the same ID. */
    String create(String token, String name, String key) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(url.resolve("/accounts"))
                .header("Idempotency-Key", key)
                .POST(BodyPublishers.ofString(name));
        return send(token, request).orElseThrow(() -> new IOException(url + " is not the account service"));
    }

    String find(String token, String id) throws IOException, InterruptedException {
        return send(token, account(id)).orElseThrow(() -> notFound(id));
    }

    boolean exists(String token, String id) throws IOException, InterruptedException {
        return send(token, account(id)).isPresent();
    }

    void setPlan(String token, String id, String plan) throws IOException, InterruptedException {
        if (send(token, account(id).PUT(BodyPublishers.ofString(plan))).isEmpty()) throw notFound(id);
    }

    /** Succeeds if the account is already deleted. */
    void delete(String token, String id) throws IOException, InterruptedException {
        send(token, account(id).DELETE());
    }

    private HttpRequest.Builder account(String id) {
        if (!id.matches("[-a-z0-9]+")) throw notFound(id);
        return HttpRequest.newBuilder(url.resolve("/accounts/" + id));
    }

    private Optional<String> send(String token, HttpRequest.Builder request) throws IOException, InterruptedException {
        request.header("Authorization", "Bearer " + token.strip());
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() == 404) {
            return Optional.empty();
        }
        if (response.statusCode() >= 300) {
            throw new IOException("the account service responded with HTTP " + response.statusCode());
        }
        return Optional.of(response.body());
    }

    private static Stalled notFound(String id) {
        return new Stalled("NotFound", "account " + id + " does not exist");
    }
}
