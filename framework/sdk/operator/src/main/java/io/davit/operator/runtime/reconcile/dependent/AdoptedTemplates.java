package io.davit.operator.runtime.reconcile.dependent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.apply.AdoptionRecord;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the first checksum from restarting the pods of an adopted workload.
 *
 * <p>The pod template keeps the annotations with which it was adopted, such as the former implementation's checksum, and
 * does not get the operator's. The workload's annotation {@code <operator>/adopted-template} has a digest of the desired
 * template, including the checksum. The template is applied as desired once that digest changes.
 */
record AdoptedTemplates(ApiClient api, OwnershipMetadata metadata) {

    private static final String TEMPLATE_ANNOTATIONS = "/spec/template/metadata/annotations";

    /** @param desired has its checksum */
    HasMetadata preserve(HasMetadata desired, Optional<HasMetadata> existing, Arguments arguments) {
        if (!(existing.orElse(null) instanceof HasMetadata live)
                || !(adoption().templateAnnotationsOf(live).orElse(null) instanceof List<String> inherited)) {
            return desired;
        }
        String checksumKey = metadata.operatorName() + "/checksum";
        ObjectNode tree = api.tree(desired);
        JsonNode liveAnnotations = api.tree(live).at(TEMPLATE_ANNOTATIONS);
        if (!tree.at(TEMPLATE_ANNOTATIONS).has(checksumKey) || liveAnnotations.has(checksumKey)) {
            return desired;
        }
        String digestKey = adoption().templateDigestKey();
        String digest = HexFormat.of().toHexDigits(Digest.compute(tree.at("/spec/template")));
        boolean unchanged = Annotations.get(live, digestKey)
                .map(digest::equals)
                .orElseGet(() -> ReturnedObjects.restartTriggers(arguments).stream()
                        .flatMap(List::stream)
                        .allMatch(each -> predatesAdoption(each, arguments.resource())));
        if (!unchanged) {
            return desired;
        }
        tree.withObject("/metadata/annotations").put(digestKey, digest);
        ObjectNode annotations = tree.withObject(TEMPLATE_ANNOTATIONS);
        inherited.stream()
                .filter(liveAnnotations::has)
                .forEach(key -> annotations.putIfAbsent(key, liveAnnotations.get(key)));
        annotations.remove(checksumKey);
        return api.value(tree, desired.getClass());
    }

    /** The operator writes a ConfigMap or Secret before the workload that takes it, so it may have changed the data. */
    private boolean predatesAdoption(HasMetadata configuration, HasMetadata resource) {
        return configuration.getMetadata() == null
                || adoption()
                        .hasAdoptedData(configuration)
                        .orElseGet(() -> !metadata.findPrimaryKey(configuration).equals(Optional.of(Key.of(resource))));
    }

    private AdoptionRecord adoption() {
        return new AdoptionRecord(api, metadata.operatorName());
    }
}
