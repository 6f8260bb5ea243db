package io.davit.operator.runtime.reconcile.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.davit.operator.Done;
import io.davit.operator.Outcome;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.state.ResultCodec;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Detects changed arguments by their content, without relying on {@code equals}. */
public final class ArgumentDigest {
    private final ArrayNode parts = JsonNodeFactory.instance.arrayNode();
    private final Function<HasMetadata, List<JsonNode>> identity;

    private ArgumentDigest(Function<HasMetadata, List<JsonNode>> identity) {
        this.identity = identity;
    }

    /** Returns a hash of the resource's spec, labels and annotations, and of the results of other methods. */
    public static long compute(ApiClient api, Arguments resolved) {
        return new ArgumentDigest(ArgumentDigest::versionOf).of(api, resolved);
    }

    /**
     * Like {@link #compute(ApiClient, Arguments)}, but for storing in the resource. That write must not change the
     * digest of another resource that refers to this one, so an object counts by its content.
     */
    public static long computeForStorage(ApiClient api, Arguments resolved) {
        return new ArgumentDigest(object -> contentOf(api, object)).of(api, resolved);
    }

    /** Returns a hash of one method's result. */
    public static long compute(Object result) {
        ArgumentDigest digest = new ArgumentDigest(ArgumentDigest::versionOf);
        digest.addArgument(result, digest.parts);
        return Digest.compute(digest.parts);
    }

    /**
     * Returns a hash of what a method's result may depend on. A derived value counts by its own inputs, because it could
     * differ on every call. So do live objects, together with their status, because they could follow from this very result.
     */
    public static long ofSources(ApiClient api, OperatorPlan plan, Step step, StepScope scope) {
        ArgumentDigest digest = new ArgumentDigest(ArgumentDigest::versionOf);
        digest.addResource(api, scope.resource());
        List<Step> sources = sourcesOf(plan, step);
        digest.addResults(sources, scope);
        Stream.concat(Stream.of(step), sources.stream().filter(each -> each.role() == Role.DERIVED))
                .flatMap(Step::liveStepNames)
                .map(plan::step)
                .forEach(source -> {
                    digest.addResults(sourcesOf(plan, source), scope);
                    scope.previousResultOf(source)
                            .forEach(each -> digest.parts.add(
                                    api.tree((HasMetadata) each).get("status")));
                });
        return Digest.compute(digest.parts);
    }

    private static List<Step> sourcesOf(OperatorPlan plan, Step step) {
        return MethodWalk.ofInputs(plan, step, each -> each.role() == Role.DERIVED)
                .steps();
    }

    private void addResults(List<Step> sources, StepScope scope) {
        for (Step source : sources) {
            Object result = switch (scope.resultOf(source.name())) {
                case StepResult.Objects found -> found.objects();
                case StepResult.Absent absent -> absent.others();
                case StepResult.Value present -> source.role() == Role.DERIVED ? Done.INSTANCE : present.value();
                case StepResult.InProgress running -> scope.previousResultOf(source);
                case null, default -> null;
            };
            addArgument(result, parts);
            addArgument(scope.taskStateOf(source.name()), parts);
        }
    }

    private long of(ApiClient api, Arguments resolved) {
        addResource(api, resolved.resource());
        for (int i = 1; i < resolved.values().size(); i++) {
            Input input = resolved.step().inputs().get(i);
            if (input instanceof Input.Result
                    || input instanceof Input.Live
                    || input instanceof Input.OutcomeInput
                    || input instanceof Input.TaskStateInput) {
                addArgument(resolved.values().get(i), parts);
            }
        }
        return Digest.compute(parts);
    }

    private void addResource(ApiClient api, HasMetadata resource) {
        if (resource instanceof CustomResource<?, ?> custom) {
            parts.add(resource.getMetadata().getGeneration()).add(api.valueTree(custom.getSpec()));
        } else {
            ObjectNode content = api.tree(resource).without("metadata");
            // Storing the state increments the generation of a Deployment.
            content.withObjectProperty("status").remove("observedGeneration");
            parts.add(content);
        }
        parts.add(api.valueTree(resource.getMetadata().getLabels()))
                .add(api.valueTree(StateAnnotation.annotationsWithoutState(resource.getMetadata())));
    }

    private void addArgument(@Nullable Object argument, ArrayNode target) {
        switch (argument) {
            case null -> target.addNull();
            case Optional<?> optional -> addArgument(optional.orElse(null), target);
            case Outcome.Success<?> success -> addArgument(success.value(), target);
            case List<?> list -> {
                ArrayNode items = target.addArray();
                list.forEach(each -> addArgument(each, items));
            }
            case HasMetadata object
            when object.getMetadata() instanceof ObservedMeta -> target.addAll(identity.apply(object));
            default -> target.add(ResultCodec.digest(argument));
        }
    }

    private static List<JsonNode> versionOf(HasMetadata object) {
        return Stream.of(object.getMetadata().getUid(), object.getMetadata().getResourceVersion())
                .map(text -> text == null ? NullNode.getInstance() : (JsonNode) TextNode.valueOf(text))
                .toList();
    }

    /** A webhook may stamp the annotations of a custom resource whenever its state is stored. */
    private static List<JsonNode> contentOf(ApiClient api, HasMetadata object) {
        ObjectNode content = api.tree(object);
        ObjectNode metadata = content.withObjectProperty("metadata").retain("uid", "labels");
        if (!(object instanceof CustomResource<?, ?>)) {
            metadata.set("annotations", api.valueTree(StateAnnotation.annotationsWithoutState(object.getMetadata())));
        }
        return List.of(content);
    }
}
