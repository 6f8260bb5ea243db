package io.davit.controllers.flowcontrol;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.flowcontrol.v1.FlowSchema;
import io.fabric8.kubernetes.api.model.flowcontrol.v1.FlowSchemaBuilder;
import io.fabric8.kubernetes.api.model.flowcontrol.v1.FlowSchemaCondition;
import io.fabric8.kubernetes.api.model.flowcontrol.v1.FlowSchemaConditionBuilder;
import io.fabric8.kubernetes.api.model.flowcontrol.v1.PriorityLevelConfiguration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sets the {@code Dangling} condition on FlowSchemas whose PriorityLevelConfiguration does not exist.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/">API priority and fairness</a>
 */
public final class FlowSchemaStatusController implements Controller {

    private static final String DANGLING_CONDITION = "Dangling";

    /** The field manager that kube-apiserver uses for this condition. */
    private static final String FIELD_MANAGER = "api-priority-and-fairness-config-consumer-v1";

    @Override
    public String name() {
        return "flowschema-status-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<FlowSchema> schemas = cluster.watch(FlowSchema.class);
        Cache<PriorityLevelConfiguration> levels = cluster.watchAll(
                PriorityLevelConfiguration.class,
                priorityLevel -> schemas.all().stream()
                        .filter(schema -> priorityLevelOf(schema)
                                .equals(priorityLevel.getMetadata().getName()))
                        .map(Key::of)
                        .toList());
        return key -> {
            schemas.get(key).ifPresent(schema -> {
                String priorityLevel = priorityLevelOf(schema);
                boolean exists = levels.get(new Key(null, priorityLevel)).isPresent();
                FlowSchemaCondition desired = danglingCondition(priorityLevel, exists, cluster.now());
                if (!hasCondition(schema, desired)) {
                    applyCondition(cluster, schema, desired);
                }
            });
            return Result.done();
        };
    }

    private static String priorityLevelOf(FlowSchema schema) {
        return schema.getSpec().getPriorityLevelConfiguration().getName();
    }

    private static FlowSchemaCondition danglingCondition(String priorityLevel, boolean exists, Instant now) {
        return new FlowSchemaConditionBuilder()
                .withType(DANGLING_CONDITION)
                .withStatus(exists ? "False" : "True")
                .withReason(exists ? "Found" : "NotFound")
                .withMessage("This FlowSchema references the PriorityLevelConfiguration object named \"%s\" %s"
                        .formatted(priorityLevel, exists ? "and it exists" : "but there is no such object"))
                .withLastTransitionTime(now.truncatedTo(ChronoUnit.SECONDS).toString())
                .build();
    }

    private static boolean hasCondition(FlowSchema schema, FlowSchemaCondition desired) {
        List<FlowSchemaCondition> existing =
                schema.getStatus() == null ? List.of() : schema.getStatus().getConditions();
        Optional<FlowSchemaCondition> same = new ArrayList<>(existing)
                .stream()
                        .filter(each -> each.getType().equals(DANGLING_CONDITION))
                        .findFirst();
        return same.filter(each -> each.getStatus().equals(desired.getStatus())
                        && each.getMessage().equals(desired.getMessage()))
                .isPresent();
    }

    private static void applyCondition(Cluster cluster, FlowSchema schema, FlowSchemaCondition condition) {
        FlowSchema status = new FlowSchemaBuilder()
                .withNewMetadata()
                .withName(schema.getMetadata().getName())
                .endMetadata()
                .withNewStatus()
                .withConditions(condition)
                .endStatus()
                .build();
        cluster.api().applyStatus(FlowSchema.class, status, FIELD_MANAGER);
    }
}
