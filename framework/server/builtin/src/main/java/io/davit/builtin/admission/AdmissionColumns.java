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

    static TablePrinter forWebhooks() {
        return TablePrinterBuilder.withNameColumn()
                .integerColumn(
                        "Webhooks",
                        "The number of webhooks.",
                        w -> w.path("webhooks").size())
                .ageColumn()
                .build();
    }

    static TablePrinter forMutatingPolicies() {
        return forPolicies("Mutations", "The number of mutations.", "mutations");
    }

    static TablePrinter forValidatingPolicies() {
        return forPolicies(
                "Validations",
                "Validations indicates the number of validation rules defined in this configuration",
                "validations");
    }

    private static TablePrinter forPolicies(String heading, String description, String field) {
        return TablePrinterBuilder.withNameColumn()
                .integerColumn(
                        heading,
                        description,
                        p -> Cells.nodeAt(p, "spec", field).size())
                .textColumn(
                        "ParamKind",
                        "ParamKind specifies the kind of resources used to parameterize this policy",
                        AdmissionColumns::formatParamKind)
                .ageColumn()
                .build();
    }

    private static String formatParamKind(ObjectNode policy) {
        JsonNode kind = Cells.nodeAt(policy, "spec", "paramKind");
        return kind.isObject() ? Cells.stringAt(kind, "apiVersion") + "/" + Cells.stringAt(kind, "kind") : Cells.UNSET;
    }

    static TablePrinter forPolicyBindings() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("PolicyName", "The name of the bound policy.", b -> Cells.stringAt(b, "spec", "policyName"))
                .textColumn(
                        "ParamRef",
                        "The parameter resource that is passed to the policy.",
                        AdmissionColumns::formatParamRef)
                .ageColumn()
                .build();
    }

    private static String formatParamRef(ObjectNode binding) {
        JsonNode ref = Cells.nodeAt(binding, "spec", "paramRef");
        String name = Cells.stringAt(ref, "name");
        if (name.isEmpty()) {
            return ref.path("selector").isObject() ? formatSelector(ref.path("selector")) : Cells.UNSET;
        }
        String namespace = Cells.stringAt(ref, "namespace");
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    /** Formats the selector as a Go value, so that the output matches kube-apiserver's. */
    private static String formatSelector(JsonNode selector) {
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
                .forEach(e -> expressions.add("LabelSelectorRequirement{Key:" + Cells.stringAt(e, "key") + ",Operator:"
                        + Cells.stringAt(e, "operator") + ",Values:["
                        + String.join(" ", Cells.toStrings(e.path("values"))) + "],},"));
        return text.append(String.join("", expressions)).append("},}").toString();
    }
}
