package io.davit.admission.report;

import io.davit.admission.check.CheckedManifest;
import java.util.List;
import java.util.function.Function;

/** The output formats of a report. */
public enum ReportFormat {
    TEXT(TextReport::render),
    JSON(JsonReport::render),
    JUNIT(JunitReport::render),
    SARIF(SarifReport::render);

    private final Function<List<CheckedManifest>, String> renderer;

    ReportFormat(Function<List<CheckedManifest>, String> renderer) {
        this.renderer = renderer;
    }

    public String render(List<CheckedManifest> checked) {
        return renderer.apply(checked);
    }
}
