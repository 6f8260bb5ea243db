package org.example.account;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** The account service on a loopback port, with faults per account name. */
final class AccountService implements AutoCloseable {

    enum Fault { NONE, OUTAGE, LOST_RESPONSE }

    record Stored(String id, String name, String token, String plan) {}

    private final HttpServer server;
    private final Map<String, Stored> accounts = new HashMap<>();
    private final Map<String, String> idsByKey = new HashMap<>();
    private final Map<String, List<String>> idsByName = new HashMap<>();
    private final Map<String, Fault> faults = new HashMap<>();

    AccountService() {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try {
            server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 200);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/accounts", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    synchronized void inject(String name, Fault fault) {
        faults.put(name, fault);
    }

    synchronized void expireKeys() {
        idsByKey.clear();
    }

    /** Returns how many accounts were ever created with this name. */
    synchronized int created(String name) {
        return idsByName.getOrDefault(name, List.of()).size();
    }

    synchronized List<Stored> named(String name) {
        return idsByName.getOrDefault(name, List.of()).stream().map(accounts::get).filter(Objects::nonNull).toList();
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String token = exchange.getRequestHeaders().getFirst("Authorization");
            boolean creates = exchange.getRequestMethod().equals("POST");
            Stored account = accounts.get(exchange.getRequestURI().getPath().replace("/accounts/", ""));
            if (!creates && (account == null || !account.token().equals(token))) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            Fault fault = faults.getOrDefault(creates ? body : account.name(), Fault.NONE);
            if (fault == Fault.OUTAGE) {
                exchange.sendResponseHeaders(503, -1);
                return;
            }
            String id = switch (exchange.getRequestMethod()) {
                case "POST" -> idsByKey.computeIfAbsent(exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                        key -> create(body, token));
                case "PUT" -> accounts.put(account.id(), new Stored(account.id(), account.name(), token, body)).id();
                case "DELETE" -> accounts.remove(account.id()).id();
                default -> account.id();
            };
            if (fault == Fault.LOST_RESPONSE) {
                exchange.sendResponseHeaders(504, -1);
                return;
            }
            exchange.sendResponseHeaders(200, id.length());
            exchange.getResponseBody().write(id.getBytes(StandardCharsets.UTF_8));
        }
    }

    private String create(String name, String token) {
        String id = UUID.randomUUID().toString();
        accounts.put(id, new Stored(id, name, token, "none"));
        idsByName.computeIfAbsent(name, any -> new ArrayList<>()).add(id);
        return id;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
