package io.davit.builtin.admission;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for webhook configurations and admission policies. */
final class AdmissionColumns {

    private AdmissionColumns() {}

    static TablePrinter webhooks() {
        return Columns.named()
                .integer(
                        "Webhooks",
                        "The number of webhooks.",
                        w -> w.path("webhooks").size())
                .age()
                .build();
    }

    static TablePrinter mutatingPolicies() {
        return policies("Mutations", "The number of mutations.", "mutations");
    }

    static TablePrinter validatingPolicies() {
        return policies(
                "Validations",
                "Validations indicates the number of validation rules defined in this configuration",
                "validations");
    }

    private static TablePrinter policies(String heading, String description, String field) {
        return Columns.named()
                .integer(heading, description, p -> Read.at(p, "spec", field).size())
                .text(
                        "ParamKind",
                        "ParamKind specifies the kind of resources used to parameterize this policy",
                        AdmissionColumns::paramKind)
                .age()
                .build();
    }

    private static String paramKind(ObjectNode policy) {
        JsonNode kind = Read.at(policy, "spec", "paramKind");
        return kind.isObject() ? Read.text(kind, "apiVersion") + "/" + Read.text(kind, "kind") : Read.UNSET;
    }

    static TablePrinter policyBindings() {
        return Columns.named()
                .text("PolicyName", "The name of the bound policy.", b -> Read.text(b, "spec", "policyName"))
                .text("ParamRef", "The parameter resource that is passed to the policy.", AdmissionColumns::paramRef)
                .age()
                .build();
    }

    private static String paramRef(ObjectNode binding) {
        JsonNode ref = Read.at(binding, "spec", "paramRef");
        String name = Read.text(ref, "name");
        if (name.isEmpty()) {
            return ref.path("selector").isObject() ? selector(ref.path("selector")) : Read.UNSET;
        }
        String namespace = Read.text(ref, "namespace");
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    /** Formats the selector as a Go value, so that the output matches kube-apiserver's. */
    private static String selector(JsonNode selector) {
        Map<String, String> labels = new TreeMap<>();
        selector.path("matchLabels")
                .properties()
                .forEach(e -> labels.put(e.getKey(), e.getValue().asString("")));
        StringBuilder text = new StringBuilder("&LabelSelector{MatchLabels:map[string]string{");
        labels.forEach(
                (key, value) -> text.append(key).append(": ").append(value).append(','));
        text.append("},MatchExpressions:[]LabelSelectorRequirement{");
        List<String> expressions = new ArrayList<>();
        selector.path("matchExpressions")
                .forEach(e -> expressions.add("LabelSelectorRequirement{Key:" + Read.text(e, "key") + ",Operator:"
                        + Read.text(e, "operator") + ",Values:["
                        + String.join(" ", Read.texts(e.path("values"))) + "],},"));
        return text.append(String.join("", expressions)).append("},}").toString();
    }
}
