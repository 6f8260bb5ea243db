package io.davit.admission.report;

import io.davit.admission.check.CheckedManifest;
import io.davit.admission.check.Finding;
import io.davit.admission.manifest.Manifest;
import java.util.List;

/** Reports one compiler-style line per finding, followed by a summary. */
final class TextReport {

    private TextReport() {}

    static String render(List<CheckedManifest> checked) {
        StringBuilder text = new StringBuilder();
        for (CheckedManifest each : checked) {
            each.findings().forEach(finding -> text.append(formatLine(each.manifest(), finding)));
        }
        long rejected = checked.stream().filter(CheckedManifest::isRejected).count();
        long unchecked = checked.stream().filter(CheckedManifest::isUnchecked).count();
        long objects = checked.stream().filter(CheckedManifest::isInputObject).count();
        return text.append(objects == 1 ? "1 object" : objects + " objects")
                .append(rejected == 0 ? ", none rejected" : ", " + rejected + " rejected")
                .append(unchecked == 0 ? "" : ", " + unchecked + " not checked")
                .append('\n')
                .toString();
    }

    private static String formatLine(Manifest manifest, Finding finding) {
        String policy = finding.policy().isEmpty() ? "" : " (" + finding.policy() + ")";
        String title = manifest.title().isEmpty() ? "" : manifest.title() + ": ";
        return "%s:%d: %s%s%s%s%n"
                .formatted(
                        manifest.file(),
                        manifest.line(),
                        finding.rejected() ? "" : "warning: ",
                        title,
                        finding.message(),
                        policy);
    }
}
