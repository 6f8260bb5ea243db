package io.davit.test.controllers.generated;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import java.util.Locale;
import org.springframework.util.StringUtils;

/** The sorts of methods that are generated. To add one, give it a body in {@link Bodies}. */
enum Form {
    CONFIG_MAP(Role.DESIRED, 3, "ConfigMap", "configMap"),
    SERVICE(Role.DESIRED, 1, "Service", "service"),
    PASSWORD(Role.DESIRED, 1, "Secret", "password"),
    OPTIONAL_SECRET(Role.DESIRED, 5, Cardinality.OPTIONAL, "Secret", "optionalSecret"),
    SECRETS(Role.DESIRED, 1, Cardinality.LIST, "Secret", "secrets"),
    CLAIMS(Role.DESIRED, 2, Cardinality.LIST, "PersistentVolumeClaim", "claims"),
    MIXED(Role.DESIRED, 1, Cardinality.LIST, "HasMetadata", "mixed"),
    JOB(Role.DESIRED, 1, "Job", "job"),
    DEPLOYMENT(Role.DESIRED, 1, "Deployment", "deployment"),
    POD(Role.DESIRED, 1, "Pod", "pod"),
    PARTIAL(Role.PARTIAL, 1, "Secret", "partial"),

    // These have a guard.
    STATEFUL_SET(Role.DESIRED, 0, "StatefulSet", "statefulSet"),
    PODS(Role.DESIRED, 0, Cardinality.LIST, "Pod", "pods"),
    DEPLOYMENTS(Role.DESIRED, 0, Cardinality.LIST, "Deployment", "deployments"),
    BUDGET(Role.DESIRED, 0, "PodDisruptionBudget", "budget"),

    REFERENCE(Role.RELATED, 5, "Secret", "reference"),
    OPTIONAL_REFERENCE(Role.RELATED, 1, Cardinality.OPTIONAL, "Secret", "optionalReference"),
    REFERENCES(Role.RELATED, 1, Cardinality.LIST, "Secret", "references"),
    SELECTION(Role.RELATED, 1, Cardinality.LIST, "Pod", "selection"),
    REFERRERS(Role.RELATED, 1, Cardinality.LIST, "Pod", "referrers"),

    DERIVED(Role.DERIVED, 2, "String", "value"),
    OPTIONAL_DERIVED(Role.DERIVED, 1, Cardinality.OPTIONAL, "String", "optionalValue"),
    DERIVED_LIST(Role.DERIVED, 1, Cardinality.LIST, "String", "values"),

    OBSERVATION(Role.OBSERVED, 6, "String", "observation"),
    PROBE(Role.OBSERVED, 1, "void", "nothing"),

    ACCOUNT(Role.EXTERNAL, 2, "String", "account"),
    DECISION(Role.EXTERNAL, 3, "String", "value"),
    ACTION(Role.EXTERNAL, 2, "void", "act"),
    TASK(Role.TASK, 4, "void", "act"),
    MEMBER_TASK(Role.TASK, 2, "void", "useMember"),

    GUARD(Role.GUARD, 0, "void", "guard"),
    JOIN(Role.JOIN, 0, "void", "join"),
    CLEANUP(Role.CLEANUP, 0, "void", "cleanup"),
    READINESS(Role.READY, 0, "boolean", "ready"),
    STATUS(Role.REPORTED, 0, "Sample.Status", "status"),
    CONDITION(Role.REPORTED, 0, "Condition", "condition"),
    CHECK(Role.CHECK, 0, "void", "check"),
    DEFAULTS(Role.DEFAULTS, 0, "Sample.Spec", "defaults"),

    /** Only the {@link TargetGenerator} adds it. */
    TARGET_CLUSTER(Role.DERIVED, 0, "String", "target"),
    // These occur only in chains of their own.
    LOGIN(Role.DESIRED, 0, "ConfigMap", "login"),
    FEED(Role.RELATED, 0, "ConfigMap", "feed"),
    MIRROR(Role.DESIRED, 0, "ConfigMap", "mirror"),
    MIGRATION(Role.TASK, 0, "void", "migrate"),
    QUERY(Role.EXTERNAL, 0, "void", "query");

    final Role role;

    /** How often it is chosen among the methods that no other method calls for. */
    final int weight;

    final Cardinality cardinality;
    final String type;
    final String body;

    Form(Role role, int weight, String type, String body) {
        this(role, weight, Cardinality.ONE, type, body);
    }

    Form(Role role, int weight, Cardinality cardinality, String type, String body) {
        this.role = role;
        this.weight = weight;
        this.cardinality = cardinality;
        this.type = type;
        this.body = body;
    }

    boolean isGuarded() {
        return this == STATEFUL_SET || this == PODS || this == DEPLOYMENTS;
    }

    boolean isSelection() {
        return this == SELECTION || this == REFERRERS;
    }

    boolean runsPods() {
        return isGuarded() || this == JOB || this == DEPLOYMENT || this == POD;
    }

    /** Returns the type in which other methods receive one value of its result. */
    String resultType() {
        return type.equals("void") ? "Done" : type;
    }

    String returnType() {
        String element = role == Role.RELATED ? "Ref<" + type + ">" : type;
        return isSelection()
                ? "Selection<Pod>"
                : switch (cardinality) {
                    case ONE -> element;
                    case OPTIONAL -> "Optional<" + element + ">";
                    case LIST -> "List<" + element + ">";
                };
    }

    String annotation() {
        return switch (role) {
            case GUARD -> "BeforeDisruption";
            case PARTIAL -> "Desired";
            case DERIVED -> this == TARGET_CLUSTER ? "TargetCluster" : "Derived";
            default -> StringUtils.capitalize(role.name().toLowerCase(Locale.ROOT));
        };
    }
}
