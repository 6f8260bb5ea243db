package io.davit.operator.runtime;

import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes and reads {@link Item}s and their dependents in the namespace {@code default}. */
record Items(TestServer server) {

    Item apply(String operator, String name, @Nullable String value) {
        Item item = new Item();
        item.setMetadata(metadataBuilder(name).addToLabels("for", operator).build());
        item.setSpec(new Item.Spec(value));
        return server.client().resource(item).serverSideApply();
    }

    /** Waits until {@code Ready} has this reason for the item's generation, and returns its message. */
    String awaitReadyReason(Item item, String reason) {
        Item found = server.awaitObject(
                Item.class,
                Resources.name(item),
                each -> findCondition(each, "Ready")
                        .filter(ready -> ready.getReason().equals(reason)
                                && ready.getObservedGeneration()
                                        .equals(item.getMetadata().getGeneration()))
                        .isPresent());
        return findCondition(found, "Ready").orElseThrow().getMessage();
    }

    Item applyAndAwaitReconciled(String operator, String name, @Nullable String value) {
        Item item = apply(operator, name, value);
        awaitReadyReason(item, "Reconciled");
        return get(Item.class, name);
    }

    static Optional<Condition> findCondition(Item item, String type) {
        return Optional.ofNullable(item.getStatus()).map(Item.Status::conditions).stream()
                .flatMap(List::stream)
                .filter(each -> each.getType().equals(type))
                .findFirst();
    }

    <T extends HasMetadata> T get(Class<T> kind, String name) {
        return find(kind, name).orElseThrow();
    }

    <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return Optional.ofNullable(server.client()
                .resources(kind)
                .inNamespace("default")
                .withName(name)
                .get());
    }

    /** A merge patch, with single quotes for double ones. */
    void mergePatch(HasMetadata object, String json) {
        server.client().resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
    }

    void patchStatus(HasMetadata object, String json) {
        server.client()
                .resource(object)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), ("{'status':" + json + "}").replace('\'', '"'));
    }

    static ObjectMetaBuilder metadataBuilder(String name) {
        return new ObjectMetaBuilder().withNamespace("default").withName(name);
    }

    static PodTemplateSpec podTemplate(Item item) {
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(Resources.labels(item))
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("main")
                .withImage("db:1")
                .endContainer()
                .endSpec()
                .build();
    }
}
