package io.davit.hpa;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IgnoredAnnotationReporterTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            OTHER,         hpa.davit.io/paused,     true, managed by the cluster's own controller
            OPERATOR,      hpa.davit.io/pause,      true, it is unknown
            OPERATOR,      hpa.davit.io/safe,       yes,  its value must be
            OPERATOR,      query.hpa.davit.io/job,  up,   metric named job
            OPERATOR,      hpa.davit.io/scrape,     8080, the spec has no Pods metric
            CONTROL_PLANE, query.hpa.davit.io/jobs, up,   only the standalone HPA operator
            OPERATOR,      query.hpa.davit.io/jobs, up,
            CONTROL_PLANE, hpa.davit.io/safe,       true,
            OTHER,         example.com/owner,       me,
            """)
    void reportsWhyAnAnnotationIsIgnored(
            ActiveHpaController controller, String key, String value, @Nullable String cause) {
        HorizontalPodAutoscaler hpa =
                new KubernetesSerialization().unmarshal("""
                metadata: {annotations: {%s: "%s"}}
                spec: {metrics: [{type: External, external: {metric: {name: jobs}}}]}
                """.formatted(key, value), HorizontalPodAutoscaler.class);

        assertThat(IgnoredAnnotationReporter.warningsFor(hpa, controller))
                .hasSize(cause == null ? 0 : 1)
                .allSatisfy(message -> assertThat(message).contains(key, cause));
    }
}
