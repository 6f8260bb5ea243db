package io.davit.docs.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Keeps the reference pages equal to the code. {@code -Ddavit.reference=update} rewrites them. */
class ReferenceTest {

    private static final String GENERATED_NOTICE =
            "This page is generated from the code; `CONTRIBUTING.md` has the command.";

    private static List<SourceFile> sources = List.of();

    @BeforeAll
    static void parseSources() throws IOException {
        sources = SourceFile.parseAll(Path.of(".."));
    }

    @Test
    void commandReferenceIsCurrent() throws Exception {
        verifyOrUpdate(
                "commands",
                "Commands",
                CommandReference.render(),
                "## davit audit",
                "### davit backup restore",
                "`--port PORT`");
    }

    @Test
    void propertyReferenceIsCurrent() throws IOException {
        verifyOrUpdate(
                "properties",
                "Spring properties",
                PropertyReference.render(sources),
                "| `retry.max-interval` | `Duration` | `5m` | Maximum delay between retries. |");
    }

    @Test
    void annotationReferenceIsCurrent() throws IOException {
        verifyOrUpdate(
                "annotations",
                "Annotations",
                AnnotationReference.render(sources),
                "## @Desired",
                "| `every` | `String` | `\"10m\"` |");
    }

    @Test
    void metricReferenceIsCurrent() throws IOException {
        verifyOrUpdate(
                "metrics",
                "Metrics",
                MetricReference.render(sources),
                "`apiserver_request_total`",
                "`workqueue_depth`",
                "`workqueue_work_duration_seconds`",
                "`davit_backup_verified_age_seconds`");
    }

    @Test
    void crdReferenceIsCurrent() throws IOException {
        verifyOrUpdate(
                "crds",
                "CRD fields",
                BundledCrdReference.render(
                        Path.of("../crds/manifests"), Path.of("../charts/admission-webhooks/files/policy-crds")),
                "| `spec.verifyImages.pinDigest` | boolean |",
                "## EtcdSnapshotSchedule",
                "| `spec.backup` | string | required |",
                "| `spec.conflictPolicy` | `Fail` or `Recreate` or `Skip` or `Update` | `Skip` |",
                "| `status.changes[].action` | string |");
    }

    private static void verifyOrUpdate(String name, String title, String body, String... examples) throws IOException {
        Path page = Path.of("guide", "reference-" + name + ".md");
        String text = "# " + title + "\n\n" + GENERATED_NOTICE + "\n\n" + body.strip() + "\n";
        assertThat(text).contains(examples);
        if ("update".equals(System.getProperty("davit.reference"))) {
            Files.writeString(page, text);
        }
        assertThat(page)
                .content(StandardCharsets.UTF_8)
                .as("%s follows the code; -Ddavit.reference=update rewrites it", page)
                .isEqualToNormalizingNewlines(text);
    }
}
