package io.davit.test;

import io.davit.generator.rbac.Permission;
import io.davit.model.internal.ApiTransport;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.connection.LocalClientFactory;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.davit.rbac.Action;
import io.davit.test.fault.ApiServer;
import io.davit.test.fault.Outage;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One target of a test class: a cluster in this JVM, and the operators' account in it. */
final class EmbeddedTarget implements AutoCloseable {

    private static final String ACCOUNT = "operators";
    private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");
    private static final Duration MAX_RECONNECT_TIME = Duration.ofSeconds(15);

    private final Location.InTarget location;
    private final KubernetesJson json;
    private final EmbeddedCluster cluster;
    private final ServiceAccountRequestLog requests = new ServiceAccountRequestLog("", List.of());
    private final Outage outage;
    private final Config operatorConfig;
    private final ApiServer server;

    /** @param kinds the kinds that methods use in targets */
    EmbeddedTarget(
            Location.InTarget location, List<Permission> permissions, Collection<Class<?>> kinds, KubernetesJson json) {
        this.location = location;
        this.json = json;
        this.cluster = new EmbeddedCluster(
                SharedCluster.get().settings(), SharedCluster.get().clock());
        this.outage = new Outage(cluster.transport());
        cluster.crds().installMissing(kinds, cluster.client());
        cluster.tryRecordRequests(OperatorServiceAccount.username(ACCOUNT), requests);
        OperatorServiceAccount account = new OperatorServiceAccount(cluster.client(), ACCOUNT, permissions, false);
        this.operatorConfig = account.createAndGetConfig(cluster);
        account.grantInAllNamespaces();
        operatorConfig.setRequestRetryBackoffLimit(1);
        this.server = ApiServer.of(cluster.client(), operatorConfig).over(outage);
        cluster.awaitControllers();
    }

    String name() {
        return location.name();
    }

    EmbeddedCluster cluster() {
        return cluster;
    }

    /** Returns the server as the proxy of a process reaches it. */
    ApiServer server() {
        return server;
    }

    GenericResourceClient objects() {
        return new GenericResourceClient(cluster.client(), json.serialization());
    }

    /** Returns the namespace that holds the objects of a namespace's resources. */
    String namespaceFor(String home) {
        return location.namespacePrefix() + home;
    }

    void createNamespace(String name) {
        cluster.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .serverSideApply();
    }

    /** Returns the target as the operators of the test class's own context reach it. */
    Target toTarget() {
        return toTarget(outage);
    }

    /** The clients lack the application's interceptors, which record the requests to the test's own cluster. */
    Target toTarget(ApiTransport transport) {
        return new Target(
                location,
                () -> Connections.clientBuilder(operatorConfig, json, new LocalClientFactory(transport, operatorConfig))
                        .build(),
                () -> "");
    }

    void setAvailable(boolean available) {
        if (available) {
            outage.end(MAX_RECONNECT_TIME);
        } else {
            outage.begin();
        }
    }

    /** Returns a message for each request denied since the last call. */
    Stream<String> describeDeniedRequests() {
        return requests.drainDenied().stream()
                .map(action -> "the rules for targets do not let the operators %s %s in the target %s"
                                .formatted(action.verb(), (resourceOf(action) + " " + action.name()).strip(), name())
                        + (READ_VERBS.contains(action.verb())
                                ? "; declare what the application reads with @RbacRule(inTargets = true, …)"
                                : ""));
    }

    private static String resourceOf(Action.OnResource action) {
        return action.subresource().isEmpty() ? action.resource() : action.resource() + "/" + action.subresource();
    }

    @Override
    public void close() {
        server.close();
        cluster.close();
        cluster.client().close();
    }
}
