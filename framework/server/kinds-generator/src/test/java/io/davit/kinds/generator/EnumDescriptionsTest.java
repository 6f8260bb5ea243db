package io.davit.kinds.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EnumDescriptionsTest {

    private static final String SERVICE_SPEC_DEFINITION = "io.k8s.api.core.v1.ServiceSpec";
    private static final String CONTAINER_PORT_DEFINITION = "io.k8s.api.core.v1.ContainerPort";

    private final EnumDescriptions descriptions;

    EnumDescriptionsTest() throws IOException {
        descriptions = EnumDescriptions.read();
    }

    @Test
    void appendsEnumValuesToDescription() {
        assertThat(descriptions.appendEnumValues(
                        "Which one.", CONTAINER_PORT_DEFINITION, "protocol", List.of("SCTP", "TCP", "UDP")))
                .isEqualTo("""
                        Which one.

                        Possible enum values:
                         - `"SCTP"` is the SCTP protocol.
                         - `"TCP"` is the TCP protocol.
                         - `"UDP"` is the UDP protocol.""");
    }

    @Test
    void listsEnumValuesWhenTheFieldHasNoDescription() {
        assertThat(descriptions.appendEnumValues(
                        "", "io.k8s.api.resource.v1.DeviceSubRequest", "allocationMode", List.of("All")))
                .isEqualTo("Possible enum values:\n - `\"All\"`");
    }

    @Test
    void listsNoValuesForNonEnumFields() {
        assertThat(descriptions.appendEnumValues("Free.", SERVICE_SPEC_DEFINITION, "clusterIP", List.of()))
                .isEqualTo("Free.");
    }

    @Test
    void prefersOverridesToLegacyModelDescriptions() {
        assertThat(descriptions.appendEnumValues(
                        "", SERVICE_SPEC_DEFINITION, "externalTrafficPolicy", List.of("Cluster", "Local")))
                .contains("routes traffic to all endpoints");
    }

    @Test
    void failsForAnUndocumentedEnumField() {
        List<String> values = List.of("Up", "Down");
        assertThatThrownBy(() -> descriptions.appendEnumValues("", "io.k8s.api.core.v1.Lift", "direction", values))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("enum-texts.yaml has no entry for io.k8s.api.core.v1.Lift.direction");
    }

    @Test
    void findsEnumDescriptionsInLegacyClientModels() throws IOException {
        LegacyClientModels previous = LegacyClientModels.read();
        Map<String, String> protocols = previous.valueDescriptions(
                        CONTAINER_PORT_DEFINITION, "protocol", Set.of("SCTP", "TCP", "UDP"))
                .orElseThrow();
        assertThat(protocols).containsEntry("TCP", "is the TCP protocol.");
        assertThat(previous.valueDescriptions("io.k8s.api.core.v1.Tunnel", "through", Set.of("SCTP", "TCP", "UDP")))
                .contains(protocols);
        assertThat(previous.valueDescriptions(CONTAINER_PORT_DEFINITION, "protocol", Set.of("TCP")))
                .isEmpty();
    }

    @Test
    void everyDescriptionOverrideIsUsed() throws IOException {
        Map<String, GoTypes.Type> types = GoTypes.parse(OverlayFiles.readLines("go-types.txt"));
        DescriptionOverrides overrides = DescriptionOverrides.read();
        SchemaAttributes attributes = SchemaAttributes.read(types.values());
        DescriptionsTableWriter table =
                new DescriptionsTableWriter(attributes, ProtoComments.read(), descriptions, overrides);
        table.write(types, OutputStream.nullOutputStream());
        assertThat(descriptions.unusedOverrideKeys()).isEmpty();
        assertThat(overrides.unusedOverrides()).isEmpty();
    }
}
