package io.davit.kinds.generator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProtoCommentsTest {

    private static final String DEPLOYMENT_SPEC_DEFINITION = "io.k8s.api.apps.v1.DeploymentSpec";

    @Test
    void readsCommentsOfObjectTypedFields() throws IOException {
        Map<String, String> fields = ProtoComments.read().fieldComments(DEPLOYMENT_SPEC_DEFINITION);

        assertThat(fields.get("strategy"))
                .isEqualTo("The deployment strategy to use to replace existing pods with new ones.");
    }

    @Test
    void omitsTodosAndMarkers() throws IOException {
        assertThat(ProtoComments.read()
                        .fieldComments(DEPLOYMENT_SPEC_DEFINITION)
                        .values())
                .noneMatch(text -> text.contains("+optional") || text.contains("+required"));
    }

    /** Matching descriptions show that the two libraries are from the same Kubernetes release. */
    @Test
    @Tag("slow")
    void protoCommentsAgreeWithJavaClientDescriptions() throws IOException {
        ProtoComments comments = ProtoComments.read();
        int same = 0;
        int other = 0;
        for (GoTypes.Type type :
                GoTypes.parse(OverlayFiles.readLines("go-types.txt")).values()) {
            Map<String, String> fields = comments.fieldComments(type.name());
            Map<String, ClientModels.Property> clientProperties = ClientModels.findByDefinition(type.name())
                    .map(ClientModels.Model::properties)
                    .orElse(Map.of());
            for (Map.Entry<String, ClientModels.Property> field : clientProperties.entrySet()) {
                String clientDescription = field.getValue().description();
                String text = fields.getOrDefault(field.getKey(), "");
                if (clientDescription.isEmpty()
                        || text.isEmpty()
                        || comments.findCustomTypeByDescription(clientDescription)
                                .isPresent()) {
                    continue;
                }
                if (ParagraphRestorer.restore(clientDescription, text).isPresent()) {
                    same++;
                } else {
                    other++;
                }
            }
        }
        assertThat(same).isGreaterThan(1400);
        assertThat(other).isLessThan(20);
    }
}
