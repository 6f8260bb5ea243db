package io.davit.controllers.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointAddressBuilder;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MirroredSlicesTest {

    private static Endpoints endpoints(String... addresses) {
        return new EndpointsBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("db")
                .withUid("1")
                .addToLabels("team", "a")
                .addToAnnotations("note", "b")
                .addToAnnotations("kubectl.kubernetes.io/last-applied-configuration", "{}")
                .endMetadata()
                .addNewSubset()
                .withAddresses(Arrays.stream(addresses)
                        .map(MirroredSlicesTest::address)
                        .toList())
                .addNewPort(null, "sql", 5432, "TCP")
                .endSubset()
                .build();
    }

    private static EndpointAddress address(String ip) {
        return new EndpointAddressBuilder().withIp(ip).build();
    }

    @Test
    void createsOneSlicePerIpFamily() {
        MirroredSlices mirror = MirroredSlices.of(endpoints("192.0.2.1", "2001:db8::1", "192.0.2.2"));

        assertThat(mirror.warnings()).isEmpty();
        assertThat(mirror.slices()).extracting(EndpointSlice::getAddressType).containsExactly("IPv4", "IPv6");
        EndpointSlice four = mirror.slices().getFirst();
        assertThat(four.getEndpoints())
                .extracting(each -> each.getAddresses().getFirst())
                .containsExactly("192.0.2.1", "192.0.2.2");
        assertThat(four.getPorts())
                .singleElement()
                .satisfies(port -> assertThat(port.getPort()).isEqualTo(5432));
        assertThat(four.getMetadata().getLabels())
                .isEqualTo(Map.of(
                        "team", "a",
                        "kubernetes.io/service-name", "db",
                        "endpointslice.kubernetes.io/managed-by", "endpointslicemirroring-controller.k8s.io"));
        assertThat(four.getMetadata().getAnnotations()).isEqualTo(Map.of("note", "b"));
    }

    @Test
    void skipsInvalidAddresses() {
        MirroredSlices mirror = MirroredSlices.of(endpoints("192.0.2.1", "db.example.com", "192.0.2.256"));

        assertThat(mirror.slices().getFirst().getEndpoints()).hasSize(1);
        assertThat(mirror.warnings())
                .isEqualTo(
                        Map.of("InvalidIPAddress", "Skipped 2 invalid IP addresses when mirroring to EndpointSlices"));
    }

    @Test
    void mirrorsAtMostAThousandAddresses() {
        String[] addresses = IntStream.range(0, 1100)
                .mapToObj(i -> "10.0.%d.%d".formatted(i / 250, i % 250))
                .toArray(String[]::new);
        MirroredSlices mirror = MirroredSlices.of(endpoints(addresses));

        assertThat(mirror.slices().getFirst().getEndpoints()).hasSize(1000);
        assertThat(mirror.warnings())
                .containsEntry(
                        "TooManyAddressesToMirror",
                        "A max of 1000 addresses can be mirrored to EndpointSlices per Endpoints subset. 100 addresses were skipped");
    }
}
