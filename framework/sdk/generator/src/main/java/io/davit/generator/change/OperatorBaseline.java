package io.davit.generator.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.generator.yaml.Yaml;
import io.davit.generator.yaml.YamlDocuments;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/** The names by which a release's operators recognize their objects, recorded to compare the next release with. */
public final class OperatorBaseline {

    /** Not named as YAML, so that {@code kubectl apply} skips it among the CRDs. */
    public static final String FILE_NAME = "operators.lock";

    private static final String FILE_HEADER =
            "# The operators of the last release. The build property davit.baseline.update rewrites this file.\n";

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

    private record Release(List<ReleasedOperator> operators) {}

    private record ReleasedOperator(
            String name,
            String resource,
            List<Dependent> dependents,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<RecordedMethod> methods) {}

    /** @param name the value of {@code @Desired} */
    private record Dependent(
            String kind,
            String resource,
            String name,
            boolean keep,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean inTarget) {

        boolean hasKindAndClusterOf(Dependent other) {
            return resource.equals(other.resource) && inTarget == other.inTarget;
        }

        boolean isContainedIn(List<Dependent> others) {
            return others.stream().anyMatch(other -> hasKindAndClusterOf(other) && other.name.equals(name));
        }

        String formatAnnotation() {
            return name.isEmpty() ? "@Desired" : "@Desired(\"%s\")".formatted(name);
        }
    }

    private OperatorBaseline() {}

    /** Returns the content of the file. */
    public static String serialize(List<OperatorPlan> operators) {
        List<ReleasedOperator> released = operators.stream()
                .sorted(Comparator.comparing(OperatorPlan::name))
                .map(plan -> new ReleasedOperator(
                        plan.name(),
                        HasMetadata.getFullResourceName(plan.resource()),
                        dependents(plan),
                        RecordedMethod.allOf(plan)))
                .toList();
        return FILE_HEADER + Yaml.serialize(OBJECT_MAPPER.<JsonNode>valueToTree(new Release(released)));
    }

    /** Returns the changes since the release that the text records, if they replace or orphan its objects. */
    public static List<BreakingChange> changesSince(String text, List<OperatorPlan> operators) {
        List<BreakingChange> changes = new ArrayList<>();
        for (ReleasedOperator before : parse(text)) {
            operators.stream()
                    .filter(plan -> plan.name().equals(before.name())
                            && HasMetadata.getFullResourceName(plan.resource()).equals(before.resource()))
                    .findFirst()
                    .ifPresentOrElse(
                            plan -> {
                                before.dependents()
                                        .forEach(dependent -> findBreakingChange(before, dependent, plan)
                                                .ifPresent(changes::add));
                                before.methods().forEach(method -> changes.addAll(method.changesIn(plan)));
                            },
                            () -> changes.add(new BreakingChange(
                                    "the operator " + before.name(),
                                    "was renamed or removed, so its objects and finalizers are left behind",
                                    "keep @Operator(name = \"%s\") for %s"
                                            .formatted(before.name(), before.resource()))));
        }
        return changes.stream().distinct().toList();
    }

    private static Optional<BreakingChange> findBreakingChange(
            ReleasedOperator operator, Dependent before, OperatorPlan plan) {
        String location = operator.name() + " " + before.kind() + (before.inTarget() ? " in a target" : "");
        List<Dependent> ofKind =
                dependents(plan).stream().filter(before::hasKindAndClusterOf).toList();
        boolean retired = (before.inTarget() ? plan.retiredInTargets() : plan.retired())
                .stream().map(HasMetadata::getFullResourceName).anyMatch(before.resource()::equals);
        if (ofKind.isEmpty() && !retired && !before.keep()) {
            return Optional.of(new BreakingChange(
                    location,
                    "is no longer desired or watched, so the existing objects stay",
                    "add @%s(retired = %s.class) to delete them"
                            .formatted(before.inTarget() ? "TargetCluster" : "Operator", before.kind())));
        }
        if (before.isContainedIn(ofKind)) {
            return Optional.empty();
        }
        return ofKind.stream()
                .filter(after -> !after.isContainedIn(operator.dependents()))
                .findFirst()
                .map(after -> new BreakingChange(
                        location,
                        "changes from %s to %s, so objects with the default name are replaced by new ones without their data"
                                .formatted(before.formatAnnotation(), after.formatAnnotation()),
                        "keep %s, or set the former metadata.name in the method".formatted(before.formatAnnotation())));
    }

    private static List<Dependent> dependents(OperatorPlan plan) {
        return plan.steps(Role.DESIRED)
                .flatMap(step -> step.kinds().stream()
                        .map(kind -> new Dependent(
                                HasMetadata.getKind(kind),
                                HasMetadata.getFullResourceName(kind),
                                step.desiredAnnotation().value(),
                                step.desiredAnnotation().keep(),
                                step.isInTarget())))
                .sorted(Comparator.comparing(Dependent::resource).thenComparing(Dependent::name))
                .toList();
    }

    private static List<ReleasedOperator> parse(String text) {
        try {
            return OBJECT_MAPPER
                    .convertValue(YamlDocuments.parse(FILE_NAME, text).getFirst(), Release.class)
                    .operators();
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new IllegalArgumentException(
                    FILE_NAME + ": not a record of operators; restore it from the last release, or delete it", e);
        }
    }
}
