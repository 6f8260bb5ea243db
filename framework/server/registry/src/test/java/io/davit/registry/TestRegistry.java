package io.davit.registry;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.extension.Extensions;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.webhook.WebhookClientFactory;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.DeleteResult;
import io.davit.registry.write.FieldValidation;
import io.davit.registry.write.ObjectUpdaters;
import io.davit.registry.write.Patch;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.WriteResult;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** An in-memory registry with a fixed clock, whose verbs take single-quoted JSON. */
public final class TestRegistry implements AutoCloseable {

    public static final Caller ADMIN = Caller.of("admin", "system:masters", "system:authenticated");
    public static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final RacingStore store = new RacingStore();
    private final Registry registry;
    private final List<String> warnings = new ArrayList<>();

    public TestRegistry() {
        this(Extensions.NONE);
    }

    public TestRegistry(Extensions extensions) {
        registry = Registry.open(store, WebhookClientFactory.NONE, extensions, Clock.fixed(NOW, ZoneOffset.UTC));
    }

    public RacingStore store() {
        return store;
    }

    public Registry registry() {
        return registry;
    }

    /** The warnings of all writes. */
    public List<String> warnings() {
        return warnings;
    }

    public WriteOptions writeOptions(String manager) {
        return new WriteOptions(false, FieldValidation.WARN, manager, ADMIN, warnings::add);
    }

    /** @param resource such as {@code apps/v1/deployments}, or {@code v1/pods} */
    public ResourceTarget target(String resource, String namespace, String name) {
        String[] parts = resource.split("/", -1);
        GroupVersionResource gvr = parts.length == 2
                ? new GroupVersionResource("", parts[0], parts[1])
                : new GroupVersionResource(parts[0], parts[1], parts[2]);
        ServedVersion servedVersion = Objects.requireNonNull(registry.catalog().find(gvr), resource);
        return ResourceTarget.of(servedVersion, namespace, name);
    }

    public ObjectNode create(ResourceTarget target, String json) {
        return create(target, json, writeOptions(""));
    }

    public ObjectNode create(ResourceTarget target, String json, WriteOptions options) {
        return parse(registry.writer().create(target, toBody(json), options).json());
    }

    public WriteResult put(ResourceTarget target, String json) {
        WriteOptions options = writeOptions("");
        return registry.writer()
                .update(
                        target,
                        ObjectUpdaters.replace(target, toBody(json), options),
                        Precondition.NONE,
                        true,
                        options);
    }

    public ObjectNode replace(ResourceTarget target, String json) {
        return parse(put(target, json).json());
    }

    /** A merge patch. */
    public ObjectNode patch(ResourceTarget target, String json) {
        return patch(target, json, Precondition.NONE, writeOptions(""));
    }

    public ObjectNode patch(ResourceTarget target, String json, Precondition precondition, WriteOptions options) {
        byte[] document = toDoubleQuotes(json).getBytes(StandardCharsets.UTF_8);
        Patch patch = Patch.parse("application/merge-patch+json", document, target.servedVersion());
        return parse(registry.writer()
                .update(target, ObjectUpdaters.patch(target, patch, options), precondition, false, options)
                .json());
    }

    public DeleteResult delete(ResourceTarget target) {
        return delete(target, DeleteRequest.DEFAULT);
    }

    public DeleteResult delete(ResourceTarget target, DeleteRequest deletion) {
        return registry.deleter().delete(target, deletion, writeOptions(""));
    }

    /** Returns null if the object does not exist. */
    public @Nullable ObjectNode get(ResourceTarget target) {
        CachedObject cached = target.servedVersion().storage().cache().get(target.key());
        return cached == null ? null : parse(target.servedVersion().render(cached));
    }

    /** All objects of the target's resource. */
    public List<ObjectNode> list(ResourceTarget target) {
        return target
                .servedVersion()
                .storage()
                .cache()
                .list(target.servedVersion().storage().prefix())
                .objects()
                .stream()
                .map(object -> parse(target.servedVersion().render(object)))
                .toList();
    }

    public static long resourceVersionOf(ObjectNode object) {
        return Long.parseLong(Meta.of(object).resourceVersion());
    }

    /** Single quotes stand for double ones. */
    public static ObjectNode parse(String json) {
        return parse(toDoubleQuotes(json).getBytes(StandardCharsets.UTF_8));
    }

    public static ObjectNode parse(byte[] json) {
        return Json.parseObject(json);
    }

    @Override
    public void close() {
        registry.close();
        store.close();
    }

    private static Body toBody(String json) {
        return new Body(toDoubleQuotes(json).getBytes(StandardCharsets.UTF_8), Body.Format.JSON);
    }

    private static String toDoubleQuotes(String json) {
        return json.replace('\'', '"');
    }
}
