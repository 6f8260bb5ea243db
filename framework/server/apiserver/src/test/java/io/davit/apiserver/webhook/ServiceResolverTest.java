package io.davit.apiserver.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.webhook.WebhookEndpoint;
import io.davit.registry.write.WriteOptions;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Only resolves addresses: no test connects to one. */
class ServiceResolverTest {

    private static final WebhookEndpoint.Service WEBHOOK_SERVICE =
            new WebhookEndpoint.Service("default", "hook", 443, "");
    private static final String SIMULATED_ENDPOINT_JSON =
            "{'addresses': ['198.18.0.2'], 'nodeName': 'node1', 'targetRef': {'kind': 'Pod', 'name': 'hook-0'}}";

    private final MemoryStore store = MemoryStore.create();
    private final DavitServer server = DavitServer.start(
            DavitServerOptions.of(store, Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC())));
    private final ServiceResolver resolver =
            new ServiceResolver(server.registry().catalog());

    @BeforeEach
    void createNodeAndService() {
        createNode("node1", "simulated://1.0.0", "198.18.0.0/25");
        create("v1", "Service", "default", "hook", "'spec': {'clusterIP': '10.0.0.7', 'ports': [{'port': 443}]}");
    }

    @AfterEach
    void stop() {
        server.close();
        store.close();
    }

    @Test
    void rejectsSimulatedPodsWithAHint() {
        createEndpoints(SIMULATED_ENDPOINT_JSON);

        assertThatThrownBy(() -> resolver.resolveService(WEBHOOK_SERVICE))
                .hasMessageContaining("pod \"hook-0\" of service \"hook\" is simulated")
                .hasMessageContaining("--runtime containerd");
    }

    @Test
    void prefersRealOverSimulatedEndpoints() {
        createEndpoints(SIMULATED_ENDPOINT_JSON
                + ", {'addresses': ['198.18.0.3']}, {'addresses': ['192.0.2.1'], 'nodeName': 'node1'}");

        for (int i = 0; i < 20; i++) {
            assertThat(resolver.resolveService(WEBHOOK_SERVICE).getHostString()).isEqualTo("192.0.2.1");
        }
    }

    @Test
    void fallsBackToClusterIpUnlessAllNodesAreSimulated() {
        assertThatThrownBy(() -> resolver.resolveService(WEBHOOK_SERVICE))
                .hasMessageStartingWith("no endpoints available for service \"hook\"")
                .hasMessageContaining("simulated");

        createNode("real", "containerd://2.1.0", "10.244.0.0/24");

        assertThat(resolver.resolveService(WEBHOOK_SERVICE).getHostString()).isEqualTo("10.0.0.7");
    }

    @Test
    void rejectsSimulatedAddressesInUrlsAndExternalNames() {
        create("v1", "Service", "default", "alias", "'spec': {'type': 'ExternalName', 'externalName': '198.18.0.2'}");

        assertThatThrownBy(() -> resolver.resolveService(new WebhookEndpoint.Service("default", "alias", 443, "")))
                .hasMessageContaining("198.18.0.2 is an address of the simulated node \"node1\"");
        assertThatThrownBy(() -> resolver.resolveHost("198.18.0.2", 443)).hasMessageContaining("simulated");
        assertThat(resolver.resolveHost("198.18.1.2", 443).getHostString()).isEqualTo("198.18.1.2");
    }

    @Test
    void ignoresPodCidrOutsideSimulatedRange() {
        createNode("greedy", "simulated://1.0.0", "0.0.0.0/0");

        assertThat(resolver.resolveHost("127.0.0.1", 443).getHostString()).isEqualTo("127.0.0.1");
    }

    private void createNode(String name, String runtime, String cidr) {
        create(
                "v1",
                "Node",
                "",
                name,
                "'spec': {'podCIDRs': ['%s']}, 'status': {'nodeInfo': {'containerRuntimeVersion': '%s'}}"
                        .formatted(cidr, runtime));
    }

    private void createEndpoints(String endpoints) {
        create(
                "discovery.k8s.io/v1",
                "EndpointSlice",
                "default",
                "hook",
                "'addressType': 'IPv4', 'ports': [{'port': 8443}], 'endpoints': [%s]".formatted(endpoints));
    }

    private void create(String apiVersion, String kind, String namespace, String name, String fields) {
        ObjectNode object = (ObjectNode) Json.parse(("{" + fields + "}").replace('\'', '"'));
        object.put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name).putObject("labels").put("kubernetes.io/service-name", name);
        ServedVersion servedVersion = Objects.requireNonNull(
                server.registry().catalog().find(GroupVersion.parse(apiVersion).kind(kind)));
        server.registry()
                .writer()
                .create(ResourceTarget.of(servedVersion, namespace, name), Body.of(object), WriteOptions.system());
    }
}
