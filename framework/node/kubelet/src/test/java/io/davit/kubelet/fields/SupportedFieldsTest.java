package io.davit.kubelet.fields;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupportedFieldsTest {

    @Test
    void everyFieldOfTheOpenApiIsAppliedRefusedOrHarmless() {
        Set<String> visited = new HashSet<>();
        Stream.of(
                        "core.v1.PodSpec",
                        "core.v1.PersistentVolumeSpec",
                        "core.v1.PersistentVolumeClaimSpec",
                        "storage.v1.StorageClass")
                .forEach(name -> verify(TypeTable.get().requireStruct("io.k8s.api." + name), visited));

        assertThat(visited).containsExactlyInAnyOrderElementsOf(SupportedFields.TYPES.keySet());
    }

    private static void verify(StructType struct, Set<String> visited) {
        if (!visited.add(struct.simpleName())) {
            return;
        }
        SupportedFields.TypeSupport type =
                Objects.requireNonNull(SupportedFields.TYPES.get(struct.simpleName()), struct.name());
        assertThat(Stream.of(
                                type.applied(),
                                type.nested().keySet(),
                                type.values().keySet(),
                                type.harmless(),
                                type.refused())
                        .flatMap(Set::stream))
                .as(struct.name())
                .containsExactlyInAnyOrderElementsOf(
                        struct.fields().stream().map(Field::name).toList());
        for (Field field : struct.fields()) {
            if (!type.harmless().contains(field.name()) && !type.refused().contains(field.name())) {
                Optional<StructType> nested = findStruct(field.type());
                assertThat(type.nested().get(field.name()))
                        .as("the type of %s.%s", struct.simpleName(), field.name())
                        .isEqualTo(nested.map(StructType::simpleName).orElse(null));
                nested.ifPresent(each -> verify(each, visited));
            }
        }
    }

    private static Optional<StructType> findStruct(GoType type) {
        return switch (type) {
            case StructType struct -> Optional.of(struct);
            case GoType.ListOf list -> findStruct(list.element());
            case GoType.MapOf map -> findStruct(map.value());
            case GoType.Pointer pointer -> findStruct(pointer.target());
            default -> Optional.empty();
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hostUsers: true, resources: {}, resourceClaims: [], securityContext: {seLinuxOptions: {}} |
            volumes: [{name: v, emptyDir: {medium: ""}}], tolerations: [{operator: Exists}]           |
            hostUsers: false                                                   | spec.hostUsers=false
            volumes: [{name: a, emptyDir: {}}, {name: b, nfs: {server: s}}]    | spec.volumes[1].nfs
            volumes: [{name: v, emptyDir: {medium: HugePages}}]                | spec.volumes[0].emptyDir.medium=HugePages
            initContainers: [{securityContext: {procMount: Unmasked}}]         | spec.initContainers[0].securityContext.procMount=Unmasked
            securityContext: {addedInALaterRelease: false}                     | spec.securityContext.addedInALaterRelease
            """)
    void namesTheUnsupportedFieldsThatAreSet(String fields, String expected) {
        PodSpec spec = new KubernetesSerialization().unmarshal("--- {" + fields + "}", PodSpec.class);

        assertThat(SupportedFields.findUnsupported("spec", spec))
                .isEqualTo(expected == null ? List.of() : List.of(expected));
    }
}
