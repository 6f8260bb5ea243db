package io.davit.admission.report;

import io.davit.admission.check.Checked;
import java.util.List;
import java.util.function.Function;

/** The output formats of a report. */
public enum Format {
    TEXT(TextReport::of),
    JSON(JsonReport::of),
    JUNIT(JunitReport::of),
    SARIF(SarifReport::of);

    private final Function<List<Checked>, String> writer;

    Format(Function<List<Checked>, String> writer) {
        this.writer = writer;
    }

    public String write(List<Checked> checked) {
        return writer.apply(checked);
    }
}
