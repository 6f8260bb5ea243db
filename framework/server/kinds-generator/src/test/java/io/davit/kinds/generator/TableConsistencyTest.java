package io.davit.kinds.generator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.kubernetes.client.proto.Meta;
import io.kubernetes.client.proto.V1;
import io.kubernetes.client.proto.V1Admissionregistration;
import io.kubernetes.client.proto.V1Apiextensions;
import io.kubernetes.client.proto.V1Apps;
import io.kubernetes.client.proto.V1Authentication;
import io.kubernetes.client.proto.V1Authorization;
import io.kubernetes.client.proto.V1Autoscaling;
import io.kubernetes.client.proto.V1Batch;
import io.kubernetes.client.proto.V1Certificates;
import io.kubernetes.client.proto.V1Coordination;
import io.kubernetes.client.proto.V1Discovery;
import io.kubernetes.client.proto.V1Events;
import io.kubernetes.client.proto.V1Flowcontrol;
import io.kubernetes.client.proto.V1Networking;
import io.kubernetes.client.proto.V1Node;
import io.kubernetes.client.proto.V1Policy;
import io.kubernetes.client.proto.V1Rbac;
import io.kubernetes.client.proto.V1Resource;
import io.kubernetes.client.proto.V1Scheduling;
import io.kubernetes.client.proto.V1Storage;
import io.kubernetes.client.proto.V2Autoscaling;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The overlay of Go types must agree with the published Java libraries. */
class TableConsistencyTest {

    private static final List<FileDescriptor> PROTO_FILES = List.of(
            Meta.getDescriptor(),
            V1.getDescriptor(),
            V1Admissionregistration.getDescriptor(),
            V1Apiextensions.getDescriptor(),
            V1Apps.getDescriptor(),
            V1Authentication.getDescriptor(),
            V1Authorization.getDescriptor(),
            V1Autoscaling.getDescriptor(),
            V2Autoscaling.getDescriptor(),
            V1Batch.getDescriptor(),
            V1Certificates.getDescriptor(),
            V1Coordination.getDescriptor(),
            V1Discovery.getDescriptor(),
            V1Events.getDescriptor(),
            V1Flowcontrol.getDescriptor(),
            V1Networking.getDescriptor(),
            V1Node.getDescriptor(),
            V1Policy.getDescriptor(),
            V1Rbac.getDescriptor(),
            V1Resource.getDescriptor(),
            V1Scheduling.getDescriptor(),
            V1Storage.getDescriptor());

    private final Map<String, GoTypes.Type> types;

    TableConsistencyTest() throws IOException {
        types = GoTypes.parse(OverlayFiles.readLines("go-types.txt"));
    }

    @Test
    void fieldNumbersMatchTheProtobufDescriptors() {
        List<String> problems = new ArrayList<>();
        int compared = 0;
        for (FileDescriptor file : PROTO_FILES) {
            for (Descriptor message : file.getMessageTypes()) {
                GoTypes.Type type = types.get(
                        file.getPackage().replace("k8s.io.", "io.k8s.").replace('_', '-') + "." + message.getName());
                if (type == null || type.fields().isEmpty()) {
                    continue;
                }
                for (GoTypes.Field field : type.fields()) {
                    if (field.number() == 0) {
                        continue;
                    }
                    FieldDescriptor descriptor = message.findFieldByNumber(field.number());
                    compared++;
                    if (descriptor == null || !matches(field, descriptor)) {
                        problems.add(type.name() + "." + field.jsonName() + " " + field.type() + ": " + descriptor);
                    }
                }
            }
        }
        assertThat(problems).isEmpty();
        assertThat(compared).isGreaterThan(1000);
    }

    @Test
    void everyOpenApiDefinitionHasAJavaClientModel() throws IOException {
        SchemaAttributes attributes = SchemaAttributes.read(types.values());
        List<String> missing = new ArrayList<>();
        for (GoTypes.Type type : types.values()) {
            if (attributes.hasDefinition(type.name()) && !type.fields().isEmpty()) {
                Optional<ClientModels.Model> model = ClientModels.findByDefinition(type.name());
                if (model.isEmpty()) {
                    missing.add(type.name());
                    continue;
                }
                for (GoTypes.Field field : type.fields()) {
                    boolean known = field.isInline() || model.get().properties().containsKey(field.jsonName());
                    if (!known) {
                        missing.add(type.name() + "." + field.jsonName());
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    private boolean matches(GoTypes.Field field, FieldDescriptor descriptor) {
        String plainName = field.jsonName().replaceAll("[$-]", "");
        return descriptor.isRepeated() == isRepeated(field.type())
                && (field.isInline() || descriptor.getName().equalsIgnoreCase(plainName));
    }

    /** In protobuf, a named list of strings is a separate message, but a named map or list of structs is not. */
    private boolean isRepeated(String type) {
        GoTypes.Type named = types.get(type);
        if (named != null && !named.underlying().isEmpty()) {
            return !named.underlying().equals("[]string") && isRepeated(named.underlying());
        }
        return type.startsWith("[]") && !type.equals("[]uint8") || type.startsWith("map[");
    }
}
