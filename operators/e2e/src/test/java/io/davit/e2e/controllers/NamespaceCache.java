package io.davit.e2e.controllers;

import io.fabric8.kubernetes.client.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** One namespace of one API server, as its informers have last seen it. */
final class NamespaceCache {

    private final ApiServerClient server;
    private final String name;
    private final Map<String, ObjectNode> objectsByUid = new HashMap<>();
    private final List<ObjectNode> deletedPods = new ArrayList<>();
    private long lastChangeNanos = System.nanoTime();
    private @Nullable Snapshot snapshot;

    NamespaceCache(ApiServerClient server, String name) {
        this.server = server;
        this.name = name;
    }

    synchronized void put(ObjectNode object) {
        objectsByUid.put(Json.textAt(object, "/metadata/uid"), object);
        markChanged();
    }

    synchronized void remove(String uid) {
        ObjectNode object = objectsByUid.remove(uid);
        if (object != null && Json.kind(object) == Kind.Pod) {
            deletedPods.add(object);
        }
        markChanged();
    }

    private synchronized void markChanged() {
        lastChangeNanos = System.nanoTime();
        snapshot = null;
    }

    /** When something was last written or observed, on the scale of {@link System#nanoTime}. */
    synchronized long lastChangeNanos() {
        return lastChangeNanos;
    }

    synchronized List<ObjectNode> list(Kind kind) {
        return objectsByUid.values().stream()
                .filter(object -> Json.kind(object) == kind)
                .toList();
    }

    synchronized Snapshot snapshot() {
        if (snapshot == null) {
            snapshot = new Snapshot(List.copyOf(objectsByUid.values()), deletedPods);
        }
        return snapshot;
    }

    void sendOrFail(String method, Kind kind, String subpath, ObjectNode body) {
        server.sendOrFail(method, kind.path(name) + subpath, body);
    }

    /** @param subpath follows the path of the collection, such as {@code /web/status} */
    HttpResponse<String> send(String method, Kind kind, String subpath, ObjectNode body) {
        HttpResponse<String> response = server.send(method, kind.path(name) + subpath, body);
        markChanged();
        return response;
    }
}
