package io.davit.builtin.batch;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Cells;
import io.davit.kinds.table.Selectors;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Table columns for Jobs and CronJobs. */
final class JobColumns {

    private JobColumns() {}

    static TablePrinter forJobs() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Status", "The status of the job.", JobColumns::formatStatus)
                .textColumn(
                        "Completions",
                        "The number of succeeded pods and of required completions.",
                        JobColumns::formatCompletions)
                .timeColumn("Duration", "How long the job has run.", JobColumns::formatDuration)
                .ageColumn()
                .beginWideColumns()
                .textColumn(
                        "Containers",
                        "The names of the containers in the template.",
                        j -> Cells.join(Cells.at(j, "spec", "template", "spec", "containers"), "name"))
                .textColumn(
                        "Images",
                        "The images of the containers in the template.",
                        j -> Cells.join(Cells.at(j, "spec", "template", "spec", "containers"), "image"))
                .textColumn(
                        "Selector",
                        "The label selector for the job's pods.",
                        j -> Selectors.formatOrNone(Cells.at(j, "spec", "selector")))
                .build();
    }

    static TablePrinter forCronJobs() {
        String[] template = {"spec", "jobTemplate", "spec", "template", "spec", "containers"};
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Schedule", "The schedule in cron format.", c -> Cells.text(c, "spec", "schedule"))
                .textColumn(
                        "Timezone",
                        "The time zone of the schedule.",
                        c -> Cells.textOr(Cells.NONE, c, "spec", "timeZone"))
                .column(
                        "Suspend",
                        "boolean",
                        "",
                        "Whether the creation of jobs is suspended.",
                        (c, now) -> StringNode.valueOf(Cells.formatBoolean(Cells.at(c, "spec", "suspend"))))
                .integerColumn(
                        "Active",
                        "The number of running jobs.",
                        c -> Cells.at(c, "status", "active").size())
                .timeColumn("Last Schedule", "The time since a job was last scheduled.", JobColumns::formatLastSchedule)
                .ageColumn()
                .beginWideColumns()
                .textColumn(
                        "Containers",
                        "The names of the containers in the template.",
                        c -> Cells.join(Cells.at(c, template), "name"))
                .textColumn(
                        "Images",
                        "The images of the containers in the template.",
                        c -> Cells.join(Cells.at(c, template), "image"))
                .textColumn(
                        "Selector",
                        "The label selector of the job template.",
                        c -> Selectors.formatOrNone(Cells.at(c, "spec", "jobTemplate", "spec", "selector")))
                .build();
    }

    private static String formatStatus(ObjectNode job) {
        for (String end : List.of("Complete", "Failed")) {
            if (Cells.isTrue(job, end)) {
                return end;
            }
        }
        if (Cells.isTerminating(job)) {
            return "Terminating";
        }
        for (String state : List.of("Suspended", "FailureTarget", "SuccessCriteriaMet")) {
            if (Cells.isTrue(job, state)) {
                return state;
            }
        }
        return "Running";
    }

    private static String formatCompletions(ObjectNode job) {
        long succeeded = Cells.integer(job, "status", "succeeded");
        if (Cells.has(job, "spec", "completions")) {
            return succeeded + "/" + Cells.integer(job, "spec", "completions");
        }
        long parallelism = Cells.integer(job, "spec", "parallelism");
        return parallelism > 1 ? succeeded + "/1 of " + parallelism : succeeded + "/1";
    }

    private static String formatDuration(ObjectNode job, Instant now) {
        Instant start = Ages.parseInstant(Cells.text(job, "status", "startTime"));
        if (start == null) {
            return "";
        }
        Instant end = Ages.parseInstant(Cells.text(job, "status", "completionTime"));
        return Ages.humanDuration(Duration.between(start, end == null ? now : end));
    }

    private static String formatLastSchedule(ObjectNode cronJob, Instant now) {
        String last = Cells.text(cronJob, "status", "lastScheduleTime");
        return last.isEmpty() ? Cells.NONE : Ages.since(last, now);
    }
}
