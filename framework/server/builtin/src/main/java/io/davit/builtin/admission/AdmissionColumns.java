package io.davit.builtin.admission;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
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
        return TablePrinterBuilder.withNameColumn()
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
        return TablePrinterBuilder.withNameColumn()
                .integer(heading, description, p -> Cells.at(p, "spec", field).size())
                .text(
                        "ParamKind",
                        "ParamKind specifies the kind of resources used to parameterize this policy",
                        AdmissionColumns::paramKind)
                .age()
                .build();
    }

    private static String paramKind(ObjectNode policy) {
        JsonNode kind = Cells.at(policy, "spec", "paramKind");
        return kind.isObject() ? Cells.text(kind, "apiVersion") + "/" + Cells.text(kind, "kind") : Cells.UNSET;
    }

    static TablePrinter policyBindings() {
        return TablePrinterBuilder.withNameColumn()
                .text("PolicyName", "The name of the bound policy.", b -> Cells.text(b, "spec", "policyName"))
                .text("ParamRef", "The parameter resource that is passed to the policy.", AdmissionColumns::paramRef)
                .age()
                .build();
    }

    private static String paramRef(ObjectNode binding) {
        JsonNode ref = Cells.at(binding, "spec", "paramRef");
        String name = Cells.text(ref, "name");
        if (name.isEmpty()) {
            return ref.path("selector").isObject() ? selector(ref.path("selector")) : Cells.UNSET;
        }
        String namespace = Cells.text(ref, "namespace");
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
                .forEach(e -> expressions.add("LabelSelectorRequirement{Key:" + Cells.text(e, "key") + ",Operator:"
                        + Cells.text(e, "operator") + ",Values:["
                        + String.join(" ", Cells.strings(e.path("values"))) + "],},"));
        return text.append(String.join("", expressions)).append("},}").toString();
    }
}
