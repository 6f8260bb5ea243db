package io.davit.generator.chart;

import io.davit.generator.rbac.Permission;
import io.davit.generator.yaml.Yaml;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Generates the chart of an application with webhooks, including the objects that they need. */
public final class ChartWebhooks {

    private static final String UNINSTALL_NOTE = """

            If you uninstall the release and keep %1$s, serve only its storage version. The others need the conversion webhook:

              kubectl get crd %1$s -o json | jq '.spec.versions |= map(.served = .storage)' | kubectl replace -f -
            """;

    private ChartWebhooks() {}

    /**
     * Returns the file contents by path within the chart.
     *
     * @param convertedCrdNames the names of the CRDs that have a conversion webhook
     */
    public static SortedMap<String, String> generateChart(
            Application application,
            Collection<CustomResourceDefinition> crds,
            Collection<Permission> permissions,
            Set<String> convertedCrdNames) {
        List<CustomResourceDefinition> convertedCrds = crds.stream()
                .map(each ->
                        convertedCrdNames.contains(each.getMetadata().getName()) ? withWebhookConversion(each) : each)
                .toList();
        SortedMap<String, String> files = Chart.generate(
                application.withMinKubeVersion(KubeVersion.MIN_FOR_WEBHOOKS), convertedCrds, permissions);
        files.put("templates/webhooks.yaml", Chart.readResource("templates/webhooks.yaml"));
        files.put(
                "files/webhooks/converted.yaml",
                Yaml.serialize(convertedCrdNames.stream().sorted().toList()));
        convertedCrdNames.stream()
                .sorted()
                .forEach(name -> files.merge("templates/NOTES.txt", UNINSTALL_NOTE.formatted(name), String::concat));
        ChartValues.appendValuesAndSchemas(
                files, Chart.readResource("webhooks.values.yaml"), Chart.readResource("webhooks.schema.json"));
        return files;
    }

    /**
     * Enables webhook conversion from the start, because otherwise the API server would only rewrite {@code
     * apiVersion}. The template that installs the CRD fills in the Service reference, and the operator injects the CA
     * bundle.
     */
    private static CustomResourceDefinition withWebhookConversion(CustomResourceDefinition crd) {
        return new CustomResourceDefinitionBuilder(crd)
                .editSpec()
                .withNewConversion()
                .withStrategy("Webhook")
                .withNewWebhook()
                .withNewClientConfig()
                .withNewService()
                .withNamespace("namespace-of-the-release")
                .withName("webhook-of-the-release")
                .withPath("/convert")
                .withPort(443)
                .endService()
                .endClientConfig()
                .withConversionReviewVersions("v1")
                .endWebhook()
                .endConversion()
                .endSpec()
                .build();
    }
}
