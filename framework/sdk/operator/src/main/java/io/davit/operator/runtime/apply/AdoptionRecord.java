package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ContentChecksum;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The annotations that say what an object was like when an operator took it over from another implementation. */
public record AdoptionRecord(ApiClient api, String operatorName) {

    private static final String MANAGER = "/adopted-from";
    private static final String CHECKSUM = "/adopted-checksum";
    private static final String TEMPLATE_ANNOTATIONS = "/adopted-annotations";

    /**
     * Adds the annotations to a metadata patch.
     *
     * @param formerManager the field manager whose fields the operator takes over, if any
     * @param transferred the {@code FieldsV1} set that the operator then owns
     */
    void addTo(ObjectNode metadata, HasMetadata object, Optional<String> formerManager, JsonNode transferred) {
        ObjectNode annotations = metadata.withObjectProperty("annotations");
        formerManager.ifPresent(name -> annotations.put(operatorName + MANAGER, name));
        if (object instanceof ConfigMap || object instanceof Secret) {
            annotations.put(operatorName + CHECKSUM, checksumOf(object));
        } else if (api.tree(object).at("/spec/template/spec").has("containers")) {
            annotations.put(
                    operatorName + TEMPLATE_ANNOTATIONS,
                    transferred
                            .at("/f:spec/f:template/f:metadata/f:annotations")
                            .propertyStream()
                            .filter(field -> field.getKey().startsWith("f:"))
                            .map(field -> field.getKey().substring("f:".length()))
                            .collect(Collectors.joining(",")));
        }
    }

    /** The annotation with the digest of the desired pod template, for as long as a workload keeps the adopted one. */
    public String templateDigestKey() {
        return operatorName + "/adopted-template";
    }

    Optional<String> formerManagerOf(HasMetadata object) {
        return find(object, MANAGER);
    }

    /** Returns whether a ConfigMap or Secret has the data with which it was adopted; empty if it was not adopted. */
    public Optional<Boolean> hasAdoptedData(HasMetadata object) {
        return find(object, CHECKSUM).map(adopted -> adopted.equals(checksumOf(object)));
    }

    /** Returns the keys of the annotations that came with the pod template; empty if the workload was not adopted. */
    public Optional<List<String>> templateAnnotationsOf(HasMetadata workload) {
        return find(workload, TEMPLATE_ANNOTATIONS)
                .map(keys ->
                        Stream.of(keys.split(",")).filter(key -> !key.isEmpty()).toList());
    }

    private String checksumOf(HasMetadata object) {
        return ContentChecksum.compute(List.of(api.tree(object)));
    }

    private Optional<String> find(HasMetadata object, String suffix) {
        return Optional.ofNullable(OwnershipMetadata.annotationValue(object, operatorName + suffix));
    }
}
