package io.davit.builtin.nodes;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.limits.ResourceNames;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoJson;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.IpValidation;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for Nodes. {@code podCIDRs} and {@code providerID} can be set only once. */
final class NodeStrategy extends KindStrategy {

    private static final String PREFER_AVOID_PODS_ANNOTATION = "scheduler.alpha.kubernetes.io/preferAvoidPods";
    private static final String CIDR_IMMUTABLE_MESSAGE =
            "node updates may not change podCIDR except from \"\" to valid";

    NodeStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        syncPodCidrs(spec);
        ObjectNode status = Defaulting.ensureObject(object, "status");
        if (status.path("allocatable").isEmpty() && status.get("capacity") instanceof ObjectNode capacity) {
            status.set("allocatable", capacity.deepCopy());
        }
    }

    /** Keeps {@code podCIDR} equal to the first entry of {@code podCIDRs}. */
    private static void syncPodCidrs(ObjectNode spec) {
        String one = Field.of(spec).get("podCIDR").text();
        List<String> all = Field.of(spec).get("podCIDRs").strings();
        if (!one.isEmpty() && (all.isEmpty() || !all.getFirst().equals(one))) {
            spec.set("podCIDRs", Json.array().add(one));
        } else if (one.isEmpty() && !all.isEmpty()) {
            spec.put("podCIDR", all.getFirst());
        }
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        Defaulting.ensureObject(object, "status").remove("config");
        Defaulting.ensureObject(object, "spec").remove("configSource");
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        Defaulting.copyField("status", object, old);
        Defaulting.ensureObject(object, "spec").remove("configSource");
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validatePreferAvoidPods(Field.of(object), fieldValidator);
        TaintRules.validateTaints(Field.of(object).get("spec", "taints"), fieldValidator);
        for (String list : List.of("capacity", "allocatable")) {
            for (Field.Entry amount : Field.of(object).get("status", list).entries()) {
                FieldPath path = FieldPath.of("status", list, amount.key());
                ResourceNames.validateQuantity(amount.key(), amount.value().withPath(path), fieldValidator);
            }
        }
        Field ranges = Field.of(object).get("spec", "podCIDRs");
        ranges.items().forEach(range -> fieldValidator.validateString(range, IpValidation::validateCidr));
        if (ranges.size() > 2 || (ranges.size() == 2 && !IpValidation.isDualStack(ranges.strings()))) {
            fieldValidator.invalid(ranges, "may specify no more than one CIDR for each IP family");
        }
    }

    private static void validatePreferAvoidPods(Field node, FieldValidator fieldValidator) {
        Field annotation = node.get("metadata", "annotations").get(PREFER_AVOID_PODS_ANNOTATION);
        if (annotation.isAbsent()) {
            return;
        }
        FieldPath path = FieldPath.of("metadata", "annotations");
        String problem = GoJson.findJsonObjectError(annotation.text().getBytes(StandardCharsets.UTF_8));
        if (!problem.isEmpty()) {
            fieldValidator.errors().invalid(path.child("AvoidPods"), PREFER_AVOID_PODS_ANNOTATION, problem);
            return;
        }
        Field entries = Field.of(Json.parse(annotation.text())).get("preferAvoidPods");
        for (int i = 0; i < entries.size(); i++) {
            Field controller = entries.items().get(i).get("podSignature", "podController");
            FieldPath signature =
                    path.child(PREFER_AVOID_PODS_ANNOTATION).index(i).child("PodSignature");
            if (controller.isAbsent()) {
                fieldValidator.errors().required(signature, "");
            } else if (!controller.get("controller").isTrue()) {
                fieldValidator
                        .errors()
                        .invalid(
                                signature.child("PodController").child("Controller"),
                                controller.get("controller").isTrue(),
                                "must point to a controller");
            }
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validatePreferAvoidPods(Field.of(object), fieldValidator);
        validateAddresses(Field.of(object).get("status", "addresses"), errors);
        Field now = Field.of(object).get("spec");
        Field before = Field.of(old).get("spec");
        Field ranges = now.get("podCIDRs");
        List<String> previous = before.get("podCIDRs").strings();
        if (!previous.isEmpty() && ranges.size() != previous.size()) {
            fieldValidator.forbidden(ranges, CIDR_IMMUTABLE_MESSAGE);
        } else {
            for (int i = 0; i < previous.size(); i++) {
                if (!previous.get(i).equals(ranges.strings().get(i))) {
                    fieldValidator.forbidden(ranges, CIDR_IMMUTABLE_MESSAGE);
                }
            }
        }
        if (!before.get("providerID").isZeroValue()
                && !before.get("providerID").semanticallyEquals(now.get("providerID"))) {
            fieldValidator.forbidden(
                    now.get("providerID"), "node updates may not change providerID except from \"\" to valid");
        }
        TaintRules.validateTaints(now.get("taints"), fieldValidator);
        if (!now.get("externalID").text().equals(before.get("externalID").text())) {
            fieldValidator.forbidden(now.get("externalID"), "may not be updated");
        }
    }

    private static void validateAddresses(Field addresses, FieldErrors errors) {
        Set<JsonNode> seen = new HashSet<>();
        for (Field address : addresses.items()) {
            if (!seen.add(address.value())) {
                errors.duplicate(address.path(), GoStructFormat.format("NodeAddress", address.value()));
            }
        }
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        if (!Field.of(object).get("spec", "externalID").isZeroValue()) {
            warn.accept("spec.externalID: this field is deprecated, and is unused by Kubernetes");
        }
    }

    @Override
    public @Nullable Strategy subresource(String name) {
        return name.equals("status") ? new NodeStatusStrategy(this) : null;
    }
}
