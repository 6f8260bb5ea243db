package io.davit.generator.build;

import io.davit.generator.change.ApiVersionHistory;
import io.davit.generator.change.BreakingChange;
import io.davit.generator.change.BreakingChanges;
import io.davit.generator.change.OperatorBaseline;
import io.davit.generator.chart.ChartNames;
import io.davit.operator.plan.OperatorPlan;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a project has recorded about its earlier releases. It is empty if the project has no baseline. */
final class Baseline {

    private final GeneratorSettings settings;
    private final Map<String, String> files;
    private final List<CustomResourceDefinition> releasedCrds;

    Baseline(GeneratorSettings settings) {
        this.settings = settings;
        this.files = settings.baseline() == null ? Map.of() : new TextFileDirectory(settings.baseline()).read();
        this.releasedCrds = CrdFiles.read(files);
    }

    Set<String> crdNames() {
        return releasedCrds.stream().map(crd -> crd.getMetadata().getName()).collect(Collectors.toSet());
    }

    List<BreakingChange> changesTo(List<CustomResourceDefinition> crds, List<OperatorPlan> operators) {
        List<BreakingChange> changes = new ArrayList<>(BreakingChanges.between(releasedCrds, crds));
        if (files.get(OperatorBaseline.FILE_NAME) instanceof String released) {
            changes.addAll(OperatorBaseline.changesSince(released, operators));
        }
        return changes;
    }

    /** Returns the range of the releases that can upgrade directly to these CRDs. */
    Optional<String> upgradableRange(List<CustomResourceDefinition> crds) {
        return history(crds).upgradableRange(release(), crds);
    }

    /** Records this release, if the build asks for that. */
    void update(List<CustomResourceDefinition> crds, Map<String, String> crdFiles, List<OperatorPlan> operators) {
        if (settings.update() && settings.baseline() != null) {
            Map<String, String> next = new HashMap<>(crdFiles);
            next.put(OperatorBaseline.FILE_NAME, OperatorBaseline.serialize(operators));
            history(crds).serializeWith(release(), crds).ifPresent(text -> next.put(ApiVersionHistory.FILE_NAME, text));
            new TextFileDirectory(settings.baseline()).write(next, CrdFiles::isGenerated);
        }
    }

    private ApiVersionHistory history(List<CustomResourceDefinition> crds) {
        return ApiVersionHistory.read(files, releasedCrds.isEmpty() ? crds : releasedCrds);
    }

    private String release() {
        return ChartNames.toSemanticVersion(settings.application().version());
    }
}
