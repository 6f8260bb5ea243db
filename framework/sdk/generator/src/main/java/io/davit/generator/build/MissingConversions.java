package io.davit.generator.build;

import io.davit.operator.plan.ConvertedVersions;
import io.davit.operator.plan.VersionSchema;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the versions of a CRD that need a conversion and have none. */
final class MissingConversions {
    private MissingConversions() {}

    static void check(
            CustomResourceDefinition crd,
            Collection<Class<?>> classes,
            Consumer<String> errors,
            Consumer<String> warnings) {
        String name = crd.getMetadata().getName();
        List<List<String>> conversions = classes.stream()
                .flatMap(ConvertedVersions::declaredBy)
                .filter(each -> each.crdName().equals(name))
                .map(each -> each.classes().map(HasMetadata::getVersion).toList())
                .toList();
        if (conversions.isEmpty() && VersionSchema.hasConversionWebhook(crd)) {
            return; // another program converts it
        }
        VersionSchema storage = VersionSchema.ofStorageVersion(crd);
        Set<String> converted = new HashSet<>(Set.of(storage.name()));
        for (int i = 0; i < conversions.size(); i++) {
            conversions.stream()
                    .filter(pair -> !Collections.disjoint(pair, converted))
                    .forEach(converted::addAll);
        }
        for (CustomResourceDefinitionVersion each : crd.getSpec().getVersions()) {
            if (converted.contains(each.getName())) {
                continue;
            }
            VersionSchema version = VersionSchema.of(each);
            String problem =
                    "%s: nothing converts %s to %s, so %%s; add a @Bean method that returns a FieldConversion of the two classes, which needs io.davit:davit-webhook"
                            .formatted(name, version.name(), storage.name());
            if (!conversions.isEmpty()) {
                (each.getServed() ? errors : warnings).accept(problem.formatted("requests for its objects would fail"));
            } else if (!version.fieldsLostIn(storage).isEmpty()) {
                errors.accept(problem.formatted(String.join(", ", version.fieldsLostIn(storage)) + " would be lost"));
            } else if (each.getServed() && !storage.fieldsLostIn(version).isEmpty()) {
                warnings.accept(
                        problem.formatted("its clients erase " + String.join(", ", storage.fieldsLostIn(version))));
            }
        }
    }
}
