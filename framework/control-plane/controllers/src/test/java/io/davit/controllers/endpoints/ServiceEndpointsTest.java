package io.davit.controllers.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.workloads.WorkloadFixture;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointPort;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class ServiceEndpointsTest {

    private WorkloadFixture cluster;

    @BeforeEach
    void createNamespace(RunningDavit davit) {
        cluster = new WorkloadFixture(davit);
    }

    @AfterEach
    void stopControllers() {
        cluster.close();
    }

    private static final String NAMED_PORTS = "{name: a, port: 80, targetPort: http}";

    private HasMetadata createService(String ports) {
        return cluster.create(
                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: None, selector: {app: web}, ports: [%s]}}"
                        .formatted(ports));
    }

    private void createPod(String portName, String address) {
        Pod pod = (Pod) cluster.create("""
                {apiVersion: v1, kind: Pod, metadata: {name: %s, labels: {app: web}},
                 spec: {nodeName: node, containers: [{name: app, image: app, ports: [{name: %s, containerPort: 8080}]}]}}
                """.formatted(portName, portName));
        cluster.patchStatus(pod, "Running", "True", ", podIP: " + address);
    }

    private void assertSubsets(String ports, String... expected) {
        createService(ports);
        createPod("http", "192.0.2.1");
        createPod("other", "192.0.2.2");
        cluster.start(new EndpointsController());
        cluster.eventually(() -> assertThat(cluster.list(Endpoints.class))
                .flatExtracting(Endpoints::getSubsets)
                .extracting(subset ->
                        subset.getPorts().stream().map(EndpointPort::getName).toList() + " "
                                + subset.getAddresses().stream()
                                        .map(EndpointAddress::getIp)
                                        .toList())
                .containsExactlyInAnyOrder(expected));
    }

    @Test
    void omitsPodWithoutNamedTargetPort() {
        assertSubsets(NAMED_PORTS, "[a] [192.0.2.1]");
    }

    @Test
    void groupsPortsWithSamePodsIntoOneSubset() {
        assertSubsets(
                NAMED_PORTS + ", {name: b, port: 81}, {name: c, port: 82}",
                "[a] [192.0.2.1]",
                "[b, c] [192.0.2.1, 192.0.2.2]");
    }

    @Test
    void listsAllPodsOfHeadlessServiceWithoutPorts() {
        assertSubsets("", "[] [192.0.2.1, 192.0.2.2]");
    }

    @Test
    void adoptsAnOrphanedEndpointSlice() {
        HasMetadata service = createService(NAMED_PORTS);
        cluster.start(new EndpointSliceController());
        cluster.eventually(() -> assertThat(cluster.list(EndpointSlice.class)).isNotEmpty());

        cluster.patch(cluster.getSingle(EndpointSlice.class), "{metadata: {ownerReferences: []}}");

        cluster.eventually(() -> assertThat(
                        cluster.getSingle(EndpointSlice.class).getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getUid)
                .containsExactly(service.getMetadata().getUid()));
    }
}
