package io.davit.e2e.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/** A client of one API server, with informers for everything that workload controllers read or write. */
final class ApiServerClient implements AutoCloseable {

    private static final int MAX_CONCURRENT_REQUESTS = 256;

    private final KubernetesClient client;
    private final Map<String, NamespaceCache> namespaces = new ConcurrentHashMap<>();

    ApiServerClient(Path kubeconfig) {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        config.setMaxConcurrentRequests(MAX_CONCURRENT_REQUESTS);
        config.setMaxConcurrentRequestsPerHost(MAX_CONCURRENT_REQUESTS);
        client = new KubernetesClientBuilder().withConfig(config).build();
        for (Kind kind : Kind.values()) {
            startInformer(kind);
        }
    }

    private void startInformer(Kind kind) {
        ResourceDefinitionContext resource = new ResourceDefinitionContext.Builder()
                .withGroup(kind.group())
                .withVersion("v1")
                .withKind(kind.name())
                .withPlural(kind.plural())
                .withNamespaced(true)
                .build();
        client.genericKubernetesResources(resource).inAnyNamespace().inform(new ResourceEventHandler<>() {
            @Override
            public void onAdd(GenericKubernetesResource object) {
                ObjectNode tree = Json.MAPPER.valueToTree(object);
                namespace(object.getMetadata().getNamespace()).put(tree.put("kind", kind.name()));
            }

            @Override
            public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource object) {
                if (!before.getMetadata().getUid().equals(object.getMetadata().getUid())) {
                    onDelete(before, true);
                }
                onAdd(object);
            }

            @Override
            public void onDelete(GenericKubernetesResource object, boolean stale) {
                namespace(object.getMetadata().getNamespace())
                        .remove(object.getMetadata().getUid());
            }
        });
    }

    NamespaceCache namespace(String name) {
        return namespaces.computeIfAbsent(name, any -> new NamespaceCache(this, name));
    }

    /** Creates a namespace in which pods are admitted at once. */
    NamespaceCache createNamespace(String name) {
        sendOrFail("POST", "/api/v1/namespaces", Json.parseFormatted("{'metadata': {'name': '%s'}}", name));
        String accounts = "/api/v1/namespaces/" + name + "/serviceaccounts";
        assertThat(send("POST", accounts, Json.parseFormatted("{'metadata': {'name': 'default'}}"))
                        .code())
                .isIn(201, 409);
        return namespace(name);
    }

    /** Registers a node that is tainted only as its spec says. */
    void createNode(ObjectNode node) {
        sendOrFail("POST", "/api/v1/nodes", node);
        sendOrFail("PATCH", "/api/v1/nodes/" + Json.name(node), node);
    }

    void sendOrFail(String method, String path, ObjectNode body) {
        HttpResponse<String> response = send(method, path, body);
        assertThat(response.isSuccessful())
                .as("%s %s: %s", method, path, response.body())
                .isTrue();
    }

    HttpResponse<String> send(String method, String path, ObjectNode body) {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(client.getMasterUrl().toString().replaceFirst("/$", "") + path)
                .method(
                        method,
                        method.equals("PATCH") ? "application/merge-patch+json" : "application/json",
                        body.toString())
                .build();
        return client.getHttpClient().sendAsync(request, String.class).join();
    }

    @Override
    public void close() {
        client.close();
    }
}
