package io.davit.admission.application;

import io.davit.model.internal.Loopback;
import io.davit.port.FreePort;
import io.davit.port.TcpProxy;
import io.davit.webhook.Webhooks;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.http.client.ReactorResourceFactory;

/** Replicas of the service in this JVM, which the API server reaches through a Service with an external name. */
final class WebhookInstallation implements AutoCloseable {

    /** The name of this machine as the API server of a given cluster knows it. */
    private static final String WEBHOOK_HOST = System.getProperty("davit.webhook.host", "localhost");

    private final AdmissionTestCluster cluster;
    private final String namespace;
    private final String name;
    private final String serviceName;
    private final Set<Integer> backendPorts = new CopyOnWriteArraySet<>();
    private final TcpProxy balancer;
    private final List<Replica> readyReplicas = new CopyOnWriteArrayList<>();
    private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();
    private String checkInterval = "200ms";

    /** @param connected whether it still reaches the API server */
    record Replica(String pod, int port, ConfigurableApplicationContext context, AtomicBoolean connected) {

        void awaitRegistered() {
            Webhooks webhooks = context.getBean(Webhooks.class);
            AdmissionTestCluster.await("registration of " + pod, webhooks::hasConfirmedRegistration);
        }

        String get(String path) {
            String port = context.getEnvironment().getProperty("local.server.port");
            try (InputStream in =
                    URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                return e.toString();
            }
        }
    }

    /** @param name of the configurations */
    WebhookInstallation(AdmissionTestCluster cluster, String namespace, String name, String serviceName)
            throws IOException {
        this.cluster = cluster;
        this.namespace = namespace;
        this.name = name;
        this.serviceName = serviceName;
        this.balancer = TcpProxy.start(
                WEBHOOK_HOST.equals("localhost") ? Loopback.ipv4(0) : new InetSocketAddress(0),
                () -> List.copyOf(backendPorts),
                client -> true);
        cluster.ensureNamespace(namespace);
        cluster.client().services().inNamespace(namespace).withName(serviceName).delete();
        cluster.createOrFail("""
                apiVersion: v1
                kind: Service
                metadata: {name: %s, namespace: %s}
                spec: {type: ExternalName, externalName: %s}
                """.formatted(serviceName, namespace, WEBHOOK_HOST));
    }

    /** Sets the interval at which replicas check their registration. */
    WebhookInstallation withCheckInterval(String duration) {
        checkInterval = duration;
        return this;
    }

    /** Starts a replica as an administrator, and waits until the API server asks. */
    Replica start(String... arguments) throws IOException {
        Replica replica = start(cluster.config(namespace), List.of(), arguments);
        replica.awaitRegistered();
        return replica;
    }

    /** Returns when the replica is ready. */
    Replica start(Config config, List<Class<?>> beans, String... arguments) throws IOException {
        String pod = "replica-" + contexts.size();
        int port = FreePort.next();
        AtomicBoolean connected = new AtomicBoolean(true);
        List<String> all = new ArrayList<>(List.of(
                "--HOSTNAME=" + pod,
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--management.endpoints.web.exposure.include=prometheus",
                "--davit.webhook.service=" + serviceName,
                "--davit.webhook.service-port=" + balancer.port(),
                "--davit.webhook.port=" + port));
        all.addAll(List.of(arguments));
        Replica replica = new Replica(
                pod,
                port,
                run(AdmissionApplication.builder(beans.toArray(Class<?>[]::new)), config, connected, all),
                connected);
        AdmissionTestCluster.await("the port of " + pod, () -> isPortOpen(port));
        readyReplicas.add(replica);
        backendPorts.add(port);
        publishEndpoints();
        return replica;
    }

    private ConfigurableApplicationContext run(
            SpringApplicationBuilder application, Config config, AtomicBoolean connected, List<String> arguments) {
        Interceptor disconnectInterceptor = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                if (!connected.get()) {
                    throw new KubernetesClientException("killed");
                }
            }
        };
        ConfigurableApplicationContext context = application
                .initializers((ApplicationContextInitializer<GenericApplicationContext>) beans -> {
                    beans.registerBean(Config.class, () -> config);
                    beans.registerBean(Interceptor.class, () -> disconnectInterceptor);
                    beans.registerBean(
                            ReactorResourceFactory.class, WebhookInstallation::createDedicatedReactorResources);
                })
                .registerShutdownHook(false)
                .run(Stream.concat(
                                arguments.stream(),
                                Stream.of(
                                        "--davit.webhook.name=" + name,
                                        "--davit.webhook.interval=" + checkInterval,
                                        "--logging.level.root=warn"))
                        .toArray(String[]::new));
        contexts.add(context);
        return context;
    }

    /** By default, all applications in a JVM share their threads, and the first to close ends the servers of the others. */
    private static ReactorResourceFactory createDedicatedReactorResources() {
        ReactorResourceFactory resources = new ReactorResourceFactory();
        resources.setUseGlobalResources(false);
        return resources;
    }

    /** As Kubernetes deletes a pod: it gets no new connections, and is told to stop. */
    void stop(Replica replica) {
        readyReplicas.remove(replica);
        backendPorts.remove(replica.port());
        publishEndpoints();
        replica.context().close();
    }

    /** As when its node is lost: it does nothing more, and nobody tidies up after it. */
    void kill(Replica replica) {
        replica.connected().set(false);
        readyReplicas.remove(replica);
        isolate(replica);
    }

    /** As a network policy does: the replica runs, and the API server does not reach it. */
    void isolate(Replica replica) {
        backendPorts.remove(replica.port());
        balancer.closeConnectionsTo(replica.port());
    }

    void reconnect(Replica replica) {
        backendPorts.add(replica.port());
    }

    /** Replicas learn of each other from it. Nobody connects to its addresses: the Service has an external name. */
    private void publishEndpoints() {
        EndpointSliceBuilder slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(serviceName)
                .addToLabels("kubernetes.io/service-name", serviceName)
                .endMetadata()
                .withAddressType("IPv4");
        readyReplicas.forEach(replica -> slice.addNewEndpoint()
                .withAddresses("192.0.2.1")
                .withNewTargetRef()
                .withKind("Pod")
                .withName(replica.pod())
                .endTargetRef()
                .endEndpoint());
        cluster.client().resource(slice.build()).forceConflicts().serverSideApply();
    }

    private static boolean isPortOpen(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    /** Does not wait for the replicas, each of which lingers for some seconds. */
    @Override
    public void close() throws IOException {
        readyReplicas.forEach(this::kill);
        contexts.forEach(context -> Thread.ofVirtual().start(context::close));
        balancer.close();
    }
}
