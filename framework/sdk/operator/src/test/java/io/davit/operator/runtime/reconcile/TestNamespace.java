package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.Resources;
import io.davit.operator.Template;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A new namespace for each test, on an API server without controllers. The test plays their part. Fields are YAML in flow
 * style, without the outer braces.
 */
public final class TestNamespace implements BeforeEachCallback {

    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final String name = "test-" + UUID.randomUUID();
    private @Nullable KubernetesClient client;
    private volatile Consumer<String> requestListener = request -> {};

    public TestNamespace() {}

    /** Uses another API server, which must have the CRD of {@link Site}. */
    public TestNamespace(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (client == null) {
            client = context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(TestServer.class, any -> startServer(), TestServer.class)
                    .client();
        }
        client().resource(Template.of("metadata: {name: %s}".formatted(name)).as(Namespace.class))
                .create();
        create(ServiceAccount.class, "default", "");
    }

    private static TestServer startServer() {
        TestServer server = new TestServer();
        server.installCrds(Site.class);
        return server;
    }

    public String name() {
        return name;
    }

    public Key key(String object) {
        return new Key(name, object);
    }

    public KubernetesClient client() {
        return Objects.requireNonNull(client);
    }

    public ApiClient newApiClient() {
        Interceptor listener = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                requestListener.accept(request.method() + " " + request.uri());
            }
        };
        return new ApiClient(
                ClientVariant.derive(client(), "listener", listener), new KubernetesJson(), Duration.ofSeconds(30));
    }

    /** Calls the listener with the method and the URI before each request of an {@link ApiClient}, on its thread. */
    public void onRequest(Consumer<String> listener) {
        requestListener = listener;
    }

    /** Returns the requests of an {@link ApiClient} that match the pattern from now on. */
    public List<String> recordRequests(String pattern) {
        List<String> requests = new CopyOnWriteArrayList<>();
        onRequest(request -> {
            if (request.matches(pattern)) {
                requests.add(request);
            }
        });
        return requests;
    }

    public void installCrd(Class<?> kind) {
        CrdGenerator.of(List.of(kind)).forEach(crd -> TestServer.installCrd(client(), crd));
    }

    public Site createSite(String site, int replicas) {
        return create(Site.class, site, "spec: {image: 'app:1', replicas: %d, note: first}".formatted(replicas));
    }

    public <T extends HasMetadata> T create(Class<T> kind, String object, String fields) {
        T created = TestObjects.object(kind, object, fields);
        created.getMetadata().setNamespace(name);
        return client().resource(created).create();
    }

    public <T extends HasMetadata> T get(Class<T> kind, String object) {
        return select(kind, object).require();
    }

    /** Returns the names of the objects that are not being deleted. */
    public List<String> names(Class<? extends HasMetadata> kind) {
        return client().resources(kind).inNamespace(name).list().getItems().stream()
                .filter(each -> !each.isMarkedForDeletion())
                .map(Resources::name)
                .toList();
    }

    public <T extends HasMetadata> T patch(Class<T> kind, String object, String fields) {
        return select(kind, object).patch(MERGE, json(fields));
    }

    public <T extends HasMetadata> T patchStatus(Class<T> kind, String object, String fields) {
        return select(kind, object).subresource("status").patch(MERGE, json("status: {" + fields + "}"));
    }

    public void edit(String site, String spec) {
        patch(Site.class, site, "spec: {" + spec + "}");
    }

    /** @param value null removes the annotation */
    public void annotate(String site, String annotation, @Nullable String value) {
        patch(
                Site.class,
                site,
                "metadata: {annotations: {%s: %s}}".formatted(annotation, value == null ? null : "'" + value + "'"));
    }

    public void delete(Class<? extends HasMetadata> kind, String object) {
        select(kind, object).withGracePeriod(0).delete();
    }

    /** Deletes an object whatever finalizers it has. */
    public void purge(Class<? extends HasMetadata> kind, String object) {
        delete(kind, object);
        if (select(kind, object).get() != null) {
            patch(kind, object, "metadata: {finalizers: null}");
        }
    }

    public void setReady(String pod, boolean ready) {
        patchStatus(
                Pod.class,
                pod,
                "phase: Running, conditions: [{type: Ready, status: '%s'}]".formatted(ready ? "True" : "False"));
    }

    /** Writes the status of a Deployment whose pods all have its template. */
    public void setAvailable(String deployment, boolean available) {
        Deployment live = get(Deployment.class, deployment);
        int replicas = live.getSpec().getReplicas();
        patchStatus(
                Deployment.class,
                deployment,
                "observedGeneration: %d, replicas: %2$d, updatedReplicas: %2$d, readyReplicas: %3$d, availableReplicas: %3$d"
                        .formatted(live.getMetadata().getGeneration(), replicas, available ? replicas : 0));
    }

    /** Returns the status, reason and message, or an empty string if the resource has no such condition. */
    public String condition(String site, String type) {
        return Stream.ofNullable(get(Site.class, site).getStatus())
                .flatMap(status -> Stream.ofNullable(status.conditions()).flatMap(List::stream))
                .filter(each -> each.getType().equals(type))
                .map(each -> withoutName(String.join(" ", each.getStatus(), each.getReason(), each.getMessage())))
                .findFirst()
                .orElse("");
    }

    /** Waits for an Event that begins with this type, reason and message. */
    public void awaitEvent(String start) {
        Await.atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(
                                client().v1().events().inNamespace(name).list().getItems())
                        .map(each -> withoutName(String.join(" ", each.getType(), each.getReason(), each.getMessage())))
                        .anyMatch(each -> each.startsWith(start)));
    }

    /** Removes this namespace from the names of objects and from commands. */
    public String withoutName(String text) {
        return text.replace(name + "/", "").replace("-n " + name + " ", "");
    }

    private <T extends HasMetadata> Resource<T> select(Class<T> kind, String object) {
        return client().resources(kind).inNamespace(name).withName(object);
    }

    private static String json(String fields) {
        return Serialization.asJson(Serialization.unmarshal("---\nfields: {" + fields + "}", Map.class)
                .get("fields"));
    }
}
