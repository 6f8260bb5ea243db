package io.davit.builtin.batch;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.pods.AlphaFields;
import io.davit.builtin.pods.PodWarnings;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.cron.CronSchedule;
import io.davit.model.error.FieldErrors;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.model.text.TimeZones;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validation for CronJobs.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/">CronJob</a>
 */
final class CronJobStrategy extends KindStrategy {

    /** Leaves room for the timestamp that the controller appends to form Job names. */
    private static final int MAX_NAME_LENGTH = 52;

    private static final Pattern TIME_ZONE_SEGMENT_PATTERN = Pattern.compile("[A-Za-z.\\-_0-9+]{1,14}");

    CronJobStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        Defaulting.defaultStringIfEmpty(spec, "concurrencyPolicy", "Allow");
        Defaulting.defaultBoolean(spec, "suspend", false);
        Defaulting.defaultNumber(spec, "successfulJobsHistoryLimit", 3);
        Defaulting.defaultNumber(spec, "failedJobsHistoryLimit", 1);
        JobDefaults.setTemplateDefaults(Defaulting.ensureObject(Defaulting.ensureObject(spec, "jobTemplate"), "spec"));
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        AlphaFields.dropFromTemplate(ensureJobTemplate(object), null);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        AlphaFields.dropFromTemplate(ensureJobTemplate(object), ensureJobTemplate(old));
    }

    private static ObjectNode ensureJobTemplate(ObjectNode object) {
        return Defaulting.ensureObject(Defaulting.ensureObject(object, "spec"), "jobTemplate");
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        validateSpec(Field.of(object).get("spec"), null, FieldValidator.reportingTo(errors));
        String name = Meta.of(object).name();
        if (name.length() > MAX_NAME_LENGTH) {
            errors.invalid(
                    Field.of(object).get("metadata").get("name").path(),
                    name,
                    "must be no more than " + MAX_NAME_LENGTH + " characters");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validateSpec(Field.of(object).get("spec"), Field.of(old).get("spec"), FieldValidator.reportingTo(errors));
    }

    private static void validateSpec(Field spec, @Nullable Field old, FieldValidator fieldValidator) {
        Field zone = spec.get("timeZone");
        if (fieldValidator.requireNonEmpty(spec.get("schedule"))) {
            boolean hadZone = old != null && old.get("schedule").text().contains("TZ");
            validateSchedule(spec.get("schedule"), hadZone, zone, fieldValidator);
        }
        fieldValidator.validateNonNegative(spec.get("startingDeadlineSeconds"));
        if (old == null || !zone.semanticallyEquals(old.get("timeZone"))) {
            validateTimeZone(zone, fieldValidator);
        }
        if (fieldValidator.requireNonEmpty(spec.get("concurrencyPolicy"))) {
            fieldValidator.validateOneOf(spec.get("concurrencyPolicy"), "Allow", "Forbid", "Replace");
        }
        Field job = spec.get("jobTemplate").get("spec");
        JobSpecRules.validateSpecWithoutSelector(job, fieldValidator);
        if (job.get("selector").isPresent()) {
            fieldValidator.invalid(job.get("selector"), "`selector` will be auto-generated");
        }
        if (job.get("manualSelector").isTrue()) {
            fieldValidator.errors().notSupported(job.get("manualSelector").path(), true, List.of("nil", "false"));
        }
        fieldValidator.validateNonNegative(spec.get("successfulJobsHistoryLimit"));
        fieldValidator.validateNonNegative(spec.get("failedJobsHistoryLimit"));
    }

    private static void validateSchedule(Field schedule, boolean hadZone, Field zone, FieldValidator fieldValidator) {
        try {
            CronSchedule.parse(schedule.text(), ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            fieldValidator.invalid(schedule, String.valueOf(e.getMessage()));
        }
        if (!schedule.text().contains("TZ")) {
            return;
        }
        if (!hadZone) {
            fieldValidator.invalid(schedule, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        } else if (zone.isPresent()) {
            fieldValidator.invalid(schedule, "cannot use both timeZone field and TZ or CRON_TZ in schedule");
        }
    }

    private static void validateTimeZone(Field zone, FieldValidator fieldValidator) {
        if (zone.isAbsent()) {
            return;
        }
        String name = zone.text();
        if (name.isEmpty()) {
            fieldValidator.invalid(zone, "timeZone must be nil or non-empty string");
            return;
        }
        for (String part : name.split("/", -1)) {
            boolean invalid = part.equals(".") || part.equals("..") || part.startsWith("-");
            if (invalid || !TIME_ZONE_SEGMENT_PATTERN.matcher(part).matches()) {
                fieldValidator.invalid(zone, "unknown time zone " + name);
                return;
            }
        }
        if (name.toLowerCase(Locale.ROOT).equals("local")) {
            fieldValidator.invalid(
                    zone, "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones");
        }
        if (!name.equals("Local") && TimeZones.find(name).isEmpty()) {
            fieldValidator.invalid(zone, "unknown time zone " + name);
        }
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field spec = Field.of(object).get("spec");
        if (old == null) {
            JobWarnings.addNameWarnings(object, warn);
        }
        if (spec.get("schedule").text().contains("TZ")) {
            warn.accept("cannot use TZ or CRON_TZ in " + spec.get("schedule").text()
                    + ", use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#time-zones"
                    + " for more details");
        }
        if (old == null || Meta.of(object).generation() != Meta.of(old).generation()) {
            PodWarnings.addTemplateWarnings(spec.get("jobTemplate").get("spec").get("template"), warn);
        }
    }
}
