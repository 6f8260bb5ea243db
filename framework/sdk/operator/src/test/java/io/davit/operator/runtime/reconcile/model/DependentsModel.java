package io.davit.operator.runtime.reconcile.model;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.HomeCluster;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.AdoptedDeployments;
import io.davit.operator.runtime.apply.HomeOwnershipMetadata;
import io.davit.operator.runtime.reconcile.dependent.Deletion;
import io.davit.operator.runtime.reconcile.dependent.DeletionPlanner;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.ReadinessRules;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** "Deletion requires proof of ownership" and "Failures delete nothing" in {@code guarantees.md}. */
final class DependentsModel extends Model<DependentsModel.Event> {
    enum Event {
        RECONCILE,
        TOGGLE_FEATURE,
        TOGGLE_SECRET,
        TOGGLE_OUTAGE,
        RESTART,
        DELETE_MIRROR,
        ADD_RETIRED,
        ADD_KEPT,
        ADD_FOREIGN
    }

    @Operator(name = "sites")
    interface Sites {
        @Related(required = false)
        Ref<Secret> login(Item item);

        @External(keep = true)
        String url(Item item, Secret login);

        /** Wanted while the feature is on. Without the URL it returns nothing. */
        @Desired("mirror")
        Optional<ConfigMap> mirror(Item item, Optional<String> url);

        /** Wanted with the mirror. */
        @Desired("index")
        Optional<ConfigMap> index(Item item, Optional<ConfigMap> mirror);

        /** Wanted while the Secret exists. */
        @Desired("auth")
        Optional<ConfigMap> auth(Item item, Optional<Secret> login);
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Sites.class);
    private static final ArgumentResolver RESOLVER = new ArgumentResolver(
            PLAN,
            new ReadinessRules(
                    PLAN,
                    new MethodInvoker(Sites.class, List.of(), new Object()),
                    object -> object,
                    new AdoptedDeployments()),
            object -> object,
            (object, type, reason, message) -> {},
            HomeCluster.DEFAULT);
    private static final DeletionPlanner PLANNER =
            new DeletionPlanner(PLAN, new HomeOwnershipMetadata("sites", Kind.of(Item.class)));
    private static final Failure FAILURE = failure(Failure.Type.WAITING);
    private static final Secret SECRET = new SecretBuilder()
            .withNewMetadata()
            .withName("login")
            .endMetadata()
            .build();
    private static final Item OWNER = owner();
    private static final Map<String, ConfigMap> OBJECTS = Stream.of(
                    "mirror", "index", "auth", "retired", "kept", "foreign")
            .collect(Collectors.toMap(name -> name, DependentsModel::dependent));

    private final Set<String> live = new TreeSet<>();
    private boolean feature = true;
    private boolean secret = true;
    private boolean outage;
    private boolean urlInMemory;
    private boolean ready;

    @Override
    void apply(Event event) {
        switch (event) {
            case RECONCILE -> {
                reconcileIfQueued();
                return;
            }
            case TOGGLE_FEATURE -> feature = !feature;
            case TOGGLE_SECRET -> secret = !secret;
            case TOGGLE_OUTAGE -> outage = !outage;
            case RESTART -> urlInMemory = false;
            case DELETE_MIRROR -> live.remove("mirror");
            case ADD_RETIRED -> live.add("retired");
            case ADD_KEPT -> live.add("kept");
            case ADD_FOREIGN -> live.add("foreign");
        }
        enqueue();
    }

    @Override
    Requeue reconcile() {
        StepScope scope = new StepScope(
                OWNER, now, step -> step.role() == Role.EXTERNAL && urlInMemory ? List.of("url") : List.of());
        Report report = Report.EMPTY;
        for (Step step : PLAN.steps()) {
            StepOutcome outcome = RESOLVER.withArguments(step, scope, this::run);
            scope.put(step, outcome.result());
            report = report.and(outcome.report());
        }
        for (Deletion deletion :
                PLANNER.prune(OWNER, scope, live.stream().map(OBJECTS::get).toList())) {
            String name = Resources.name(deletion.object());
            require(isUnwanted(name), "only unwanted objects of this resource are deleted");
            live.remove(name);
        }
        ready = !report.hasProblems();
        require(ready == (secret && !outage), "every failure is reported");
        require(live.contains("auth") == secret, "a failure does not block independent methods");
        return report.requeue();
    }

    private boolean isUnwanted(String name) {
        return switch (name) {
            case "mirror", "index" -> !feature;
            case "auth" -> !secret;
            case "retired" -> urlInMemory; // until then, a renamed method may want it
            default -> false;
        };
    }

    private StepOutcome run(Arguments arguments) {
        String name = arguments.step().name();
        if (name.equals("login")) {
            return StepOutcome.of(
                    secret
                            ? new StepResult.Objects(List.of(SECRET), Permit.DELETE)
                            : new StepResult.Absent(FAILURE.problem(), List.of()));
        }
        if (name.equals("url")) {
            urlInMemory |= !outage;
            return outage ? FAILURE.outcome() : StepOutcome.of(new StepResult.Value("url", Permit.DELETE));
        }
        boolean returned = !arguments.values().get(1).equals(Optional.empty()) && (feature || !name.equals("mirror"));
        if (returned) {
            live.add(name);
        }
        return StepOutcome.of(new StepResult.Objects(
                returned ? List.of(Objects.requireNonNull(OBJECTS.get(name))) : List.of(), arguments.permit()));
    }

    @Override
    void heal() {
        outage = false;
        if (!secret) {
            apply(Event.TOGGLE_SECRET);
        }
    }

    @Override
    boolean progress() {
        return false;
    }

    @Override
    boolean hasConverged() {
        return ready
                && live.contains("mirror") == feature
                && live.contains("index") == feature
                && !live.contains("retired");
    }

    private static Item owner() {
        Item item = new Item();
        item.setMetadata(new ObjectMetaBuilder()
                .withNamespace("default")
                .withName("site")
                .withUid("1")
                .build());
        return item;
    }

    private static ConfigMap dependent(String name) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .addToLabels("sites/part", name)
                .addToAnnotations("sites/keep", String.valueOf(name.equals("kept")))
                .addNewOwnerReference()
                .withApiVersion("example.com/v1")
                .withKind("Item")
                .withName("site")
                .withController(true)
                .withUid(name.equals("foreign") ? "2" : "1")
                .endOwnerReference()
                .endMetadata()
                .build();
    }
}
