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
                        j -> Cells.join(Cells.nodeAt(j, "spec", "template", "spec", "containers"), "name"))
                .textColumn(
                        "Images",
                        "The images of the containers in the template.",
                        j -> Cells.join(Cells.nodeAt(j, "spec", "template", "spec", "containers"), "image"))
                .textColumn(
                        "Selector",
                        "The label selector for the job's pods.",
                        j -> Selectors.formatOrNone(Cells.nodeAt(j, "spec", "selector")))
                .build();
    }

    static TablePrinter forCronJobs() {
        String[] template = {"spec", "jobTemplate", "spec", "template", "spec", "containers"};
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Schedule", "The schedule in cron format.", c -> Cells.stringAt(c, "spec", "schedule"))
                .textColumn(
                        "Timezone",
                        "The time zone of the schedule.",
                        c -> Cells.stringOr(Cells.NONE, c, "spec", "timeZone"))
                .column(
                        "Suspend",
                        "boolean",
                        "",
                        "Whether the creation of jobs is suspended.",
                        (c, now) -> StringNode.valueOf(Cells.formatBoolean(Cells.nodeAt(c, "spec", "suspend"))))
                .integerColumn(
                        "Active",
                        "The number of running jobs.",
                        c -> Cells.nodeAt(c, "status", "active").size())
                .timeColumn("Last Schedule", "The time since a job was last scheduled.", JobColumns::formatLastSchedule)
                .ageColumn()
                .beginWideColumns()
                .textColumn(
                        "Containers",
                        "The names of the containers in the template.",
                        c -> Cells.join(Cells.nodeAt(c, template), "name"))
                .textColumn(
                        "Images",
                        "The images of the containers in the template.",
                        c -> Cells.join(Cells.nodeAt(c, template), "image"))
                .textColumn(
                        "Selector",
                        "The label selector of the job template.",
                        c -> Selectors.formatOrNone(Cells.nodeAt(c, "spec", "jobTemplate", "spec", "selector")))
                .build();
    }

    private static String formatStatus(ObjectNode job) {
        for (String end : List.of("Complete", "Failed")) {
            if (Cells.isConditionTrue(job, end)) {
                return end;
            }
        }
        if (Cells.isTerminating(job)) {
            return "Terminating";
        }
        for (String state : List.of("Suspended", "FailureTarget", "SuccessCriteriaMet")) {
            if (Cells.isConditionTrue(job, state)) {
                return state;
            }
        }
        return "Running";
    }

    private static String formatCompletions(ObjectNode job) {
        long succeeded = Cells.longAt(job, "status", "succeeded");
        if (Cells.hasField(job, "spec", "completions")) {
            return succeeded + "/" + Cells.longAt(job, "spec", "completions");
        }
        long parallelism = Cells.longAt(job, "spec", "parallelism");
        return parallelism > 1 ? succeeded + "/1 of " + parallelism : succeeded + "/1";
    }

    private static String formatDuration(ObjectNode job, Instant now) {
        Instant start = Ages.parseInstant(Cells.stringAt(job, "status", "startTime"));
        if (start == null) {
            return "";
        }
        Instant end = Ages.parseInstant(Cells.stringAt(job, "status", "completionTime"));
        return Ages.humanDuration(Duration.between(start, end == null ? now : end));
    }

    private static String formatLastSchedule(ObjectNode cronJob, Instant now) {
        String last = Cells.stringAt(cronJob, "status", "lastScheduleTime");
        return last.isEmpty() ? Cells.NONE : Ages.formatAgeSince(last, now);
    }
}
