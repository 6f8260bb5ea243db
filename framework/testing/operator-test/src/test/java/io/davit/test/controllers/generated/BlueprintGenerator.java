package io.davit.test.controllers.generated;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.test.controllers.generated.Method.Parameter;
import io.davit.test.lifecycle.Dice;
import io.davit.test.lifecycle.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives an operator from a seed: a random graph of methods, of which some have a guard. It avoids only the
 * designs that cannot converge under any runtime, such as a guard that waits for its own members to be ready.
 */
final class BlueprintGenerator {

    /** So many consecutive seeds have every form among them. */
    static final int CYCLE = 8;

    private static final String NOT_REQUIRED = "required = false";

    private final int turn;

    /** The operators of the first cycle are small, because every change runs them. */
    private final boolean small;

    private final Dice dice;
    private final List<Method> methods = new ArrayList<>();

    private BlueprintGenerator(long seed) {
        this.small = seed < CYCLE;
        this.turn = Math.floorMod(seed, CYCLE);
        this.dice = new Dice(~seed); // not the numbers of the lifecycle with this seed
    }

    static Blueprint generate(long seed) {
        return new BlueprintGenerator(seed).generate();
    }

    private Blueprint generate() {
        List<Form> forms = new ArrayList<>();
        for (int count = small ? 1 : 1 + dice.below(4); count > 0; count--) {
            forms.add(nextForm(forms));
        }
        for (Form form : Form.values()) {
            if (hasTurn(form) && form == Form.PARTIAL) {
                forms.addAll(List.of(Form.REFERENCE, form));
            } else if (hasTurn(form) && form.weight > 0) {
                forms.add(dice.below(forms.size() + 1), form);
            }
        }
        int tierCount = small ? 1 : dice.oneOf(List.of(0, 1, 1, 1, 1, 2, 2, 2, 2, 3));
        for (int tiers = tierCount; tiers > 0; tiers--) {
            Form guarded = dice.oneOf(List.of(
                    Form.STATEFUL_SET, Form.STATEFUL_SET, Form.STATEFUL_SET, Form.PODS, Form.PODS, Form.DEPLOYMENTS));
            forms.add(dice.below(forms.size() + 1), guarded);
        }
        Stream.of(Form.values())
                .filter(form -> form.isGuarded() && hasTurn(form) && !forms.contains(form))
                .forEach(forms::addFirst);
        if (hasTurn(Form.MEMBER_TASK) && !forms.contains(Form.STATEFUL_SET)) {
            forms.add(forms.indexOf(Form.MEMBER_TASK), Form.STATEFUL_SET);
        }
        if (turn % 3 == 1) {
            forms.addFirst(Form.REFERENCE);
        }
        if (hasTurn(Form.CHECK)) {
            forms.addFirst(Form.DEPLOYMENT); // it waits for nothing, so it follows the last accepted spec
        }
        forms.forEach(this::addProducer);
        for (Method method : List.copyOf(methods)) {
            addCompanions(method);
        }
        addOptional(40, Form.STATUS, inputs(Form.STATUS, producers()));
        addOptional(15, Form.CONDITION, inputs(Form.CONDITION, producers()));
        addOptional(20, Form.CHECK, List.of());
        addOptional(15, Form.DEFAULTS, List.of());
        int replicas = (small ? turn % 4 == 2 : dice.percent(35)) ? 3 : 2;
        if (dice.percent(20) || hasTurn(Form.OBSERVATION) || turn == 0) {
            addOptionalChain();
        }
        if (hasTurn(Form.TASK) || (!small && dice.percent(15))) {
            addPollingTask();
        }
        if (turn % 4 == 1 || (!small && dice.percent(20))) {
            addFailover();
        }
        if (turn == 6 || (!small && dice.percent(25))) {
            append(Form.LOGIN, append(Form.OPTIONAL_DERIVED));
        }
        if (turn == 3 || (!small && dice.percent(25))) {
            append(Form.MIRROR, append(Form.FEED));
        }
        if (turn == 7 || (!small && dice.percent(25))) {
            addMigratedAccount();
        }
        boolean needsConditions =
                methods.stream().anyMatch(it -> it.form().role == Role.TASK || it.form() == Form.CONDITION);
        String attribute = dice.<String>choice()
                .add(8, () -> "")
                .add(1, () -> deletesObjects() ? "orderedTeardown = true" : "")
                .add(needsConditions ? 0 : 2, () -> "standardConditions = false")
                .roll();
        if (turn % 2 == 0) {
            attribute = "selector = \"" + Scenario.SELECTOR + '"' + (attribute.isEmpty() ? "" : ", " + attribute);
        }
        if (turn % 4 == 1) {
            addLiveCycle();
        }
        if (turn % 2 == 1) {
            addProblemReport();
        }
        methods.replaceAll(method -> isAlwaysAwaited(method) ? method.without(NOT_REQUIRED) : method);
        return new Blueprint(attribute, List.copyOf(methods), replicas);
    }

    private boolean deletesObjects() {
        return methods.stream()
                .anyMatch(
                        it -> it.form().role == Role.DESIRED && !it.attributes().contains("keep = true"));
    }

    private boolean isAlwaysAwaited(Method source) {
        List<Parameter> uses = methods.stream()
                .flatMap(method -> method.parameters().stream())
                .filter(parameter -> parameter.name().equals(source.name()))
                .toList();
        return !uses.isEmpty() && uses.stream().noneMatch(it -> it.declaration().contains("<"));
    }

    /** Adds a method that takes the live objects of the next one, which takes its result. */
    private void addLiveCycle() {
        Method index = append(Form.CONFIG_MAP);
        Parameter live =
                new Parameter("@Live List<Secret>", append(Form.SECRETS, index).name());
        methods.set(methods.indexOf(index), index.withParameters(List.of(live)));
    }

    private void addProblemReport() {
        List<Parameter> problems = List.of(new Parameter("Problems", "problems"));
        if (methods.stream().noneMatch(it -> it.form() == Form.STATUS)) {
            methods.add(new Method(nextName(Form.STATUS), Form.STATUS, List.of(), "", problems));
        }
    }

    private boolean hasTurn(Form form) {
        return form.ordinal() % CYCLE == turn;
    }

    /** Adds methods that each take the previous one as an {@code Optional}, so that a failure can pass for an absence. */
    private void addOptionalChain() {
        List<Parameter> parameters = List.of();
        for (Form form : List.of(
                Form.OBSERVATION,
                small
                        ? Form.REFERENCE
                        : dice.oneOf(
                                List.of(Form.REFERENCE, Form.REFERENCE, Form.OPTIONAL_REFERENCE, Form.OPTIONAL_SECRET)),
                dice.oneOf(List.of(Form.OPTIONAL_SECRET, Form.MIXED)))) {
            String name = nextName(form);
            methods.add(new Method(name, form, attributes(form, name), "", parameters));
            parameters = List.of(new Parameter("Optional<" + form.type + ">", name));
        }
    }

    /** Adds a task with arguments that are unknown while the first members are outdated, but that it can do without. */
    private void addPollingTask() {
        methods.stream().filter(it -> it.form().isGuarded()).findFirst().ifPresent(members -> {
            List<Parameter> ready =
                    List.of(new Parameter("@Ready " + members.form().returnType(), members.name()));
            List<Parameter> parameters = new ArrayList<>();
            for (String declaration : List.of("Outcome<String>", "Optional<String>")) {
                String host = nextName(Form.DERIVED);
                methods.add(new Method(host, Form.DERIVED, List.of(), "", ready));
                parameters.add(new Parameter(declaration, host));
            }
            String name = nextName(Form.TASK);
            methods.add(new Method(name, Form.TASK, List.of("on = \"example.com/" + name + '"'), "", parameters));
        });
    }

    /** Adds an observation of the first members, and an external call and a Service that act on it. */
    private void addFailover() {
        List<Parameter> workload = methods.stream()
                .filter(it -> it.form().isGuarded())
                .limit(1)
                .map(it -> new Parameter(it.form().returnType(), it.name()))
                .toList();
        String observation = nextName(Form.OBSERVATION);
        methods.add(new Method(observation, Form.OBSERVATION, List.of(), "", workload));
        for (Form form : List.of(Form.ACTION, Form.SERVICE)) {
            String name = nextName(form);
            methods.add(new Method(
                    name,
                    form,
                    attributes(form, name),
                    "",
                    List.of(new Parameter(form == Form.SERVICE ? "Optional<String>" : "String", observation))));
        }
    }

    /** Adds an account, a task that prepares it, and a call that relies on both. */
    private void addMigratedAccount() {
        String name = nextName(Form.ACCOUNT);
        Method account = new Method(
                name,
                Form.ACCOUNT,
                List.of(),
                "",
                List.of(new Parameter("Optional<String>", name), new Parameter("ExternalIdentity", "identity")));
        methods.add(account);
        addCompanions(account);
        append(Form.QUERY, account, append(Form.MIGRATION, account));
    }

    private Method append(Form form, Method... sources) {
        String name = nextName(form);
        List<Parameter> parameters = Stream.of(sources)
                .map(source -> new Parameter(
                        source.form().cardinality == Cardinality.OPTIONAL
                                ? source.form().returnType()
                                : source.form().resultType(),
                        source.name()))
                .toList();
        methods.add(new Method(name, form, attributes(form, name), "", parameters));
        return methods.getLast();
    }

    private Form nextForm(List<Form> earlier) {
        Dice.Choice<Form> choice = dice.choice();
        for (Form form : Form.values()) {
            boolean possible = form != Form.PARTIAL || earlier.contains(Form.REFERENCE);
            boolean follows =
                    !earlier.isEmpty() && typicalConsumers(earlier.getLast()).contains(form);
            choice.add(possible ? form.weight * (follows ? 5 : 1) : 0, () -> form);
        }
        return choice.roll();
    }

    private static Set<Form> typicalConsumers(Form source) {
        return switch (source.role) {
            case OBSERVED -> Set.of(Form.REFERENCE, Form.DECISION, Form.ACTION);
            case RELATED -> Set.of(Form.OPTIONAL_SECRET, Form.MIXED, Form.PARTIAL, Form.DERIVED);
            default -> Set.of();
        };
    }

    private void addProducer(Form form) {
        String name = nextName(form);
        List<Parameter> parameters = new ArrayList<>();
        List<Method> sources = new ArrayList<>(producers());
        if (form.role == Role.DERIVED) {
            sources.removeIf(source -> source.form().role == Role.OBSERVED);
        } else if (form == Form.PARTIAL) {
            Method reference = sources.stream()
                    .filter(it -> it.form() == Form.REFERENCE)
                    .findFirst()
                    .orElseThrow();
            sources.remove(reference);
            parameters.add(new Parameter("Secret", reference.name()));
        }
        parameters.addAll(inputs(form, sources));
        if (form == Form.PASSWORD || form == Form.ACCOUNT || (form == Form.DECISION && dice.percent(50))) {
            parameters.add(new Parameter("Optional<" + form.type + ">", name));
        }
        if (form == Form.ACCOUNT) {
            parameters.add(new Parameter("ExternalIdentity", "identity"));
        } else if (form == Form.DECISION && dice.percent(20)) {
            parameters.add(new Parameter("Progress<String>", "progress"));
        } else if (form.role == Role.TASK && dice.percent(20)) {
            parameters.add(new Parameter("TaskContext<Void>", "context"));
        }
        if (dice.percent(10)) {
            parameters.add(dice.percent(50) ? new Parameter("Now", "now") : new Parameter("Events", "events"));
        }
        methods.add(new Method(name, form, attributes(form, name), "", parameters));
    }

    private List<String> attributes(Form form, String name) {
        return switch (form) {
            case JOB -> List.of("once = true");
            case POD -> List.of("recreate = true");
            case PARTIAL -> List.of("partial = true");
            case MIXED -> List.of("kinds = {ConfigMap.class, Secret.class}");
            case DEPLOYMENT -> sometimes(25, "awaited = false");
            case CLAIMS, OPTIONAL_SECRET -> sometimes(hasTurn(form) ? 70 : 15, "keep = true");
            case STATEFUL_SET -> sometimes(20, "recreate = true");
            case REFERENCE, OPTIONAL_REFERENCE -> dice.percent(15) ? List.of() : List.of(NOT_REQUIRED);
            case REFERENCES -> turn % 2 == 1 ? List.of() : List.of(NOT_REQUIRED);
            case ACCOUNT -> sometimes(50, "verifies = true");
            case DECISION, ACTION, QUERY -> List.of("keep = true");
            case TASK, MEMBER_TASK ->
                hasTurn(Form.TASK)
                        ? List.of("on = \"example.com/" + name + '"')
                        : dice.oneOf(List.of(
                                List.of(),
                                List.of("on = \"spec.version\""),
                                List.of("on = \"spec.version\""),
                                List.of("on = \"example.com/" + name + '"')));
            default -> List.of();
        };
    }

    private List<String> sometimes(int chance, String attribute) {
        return dice.percent(chance) ? List.of(attribute) : List.of();
    }

    /** Prefers the latest methods, so that chains are common. */
    private List<Parameter> inputs(Form consumer, List<Method> sources) {
        List<Parameter> inputs = new ArrayList<>();
        int chance = 80;
        for (Method source : sources.reversed()) {
            if (dice.percent(
                    consumer.isGuarded() && (source.form().isGuarded() || source.form() == Form.REFERENCE)
                            ? 75
                            : chance)) {
                inputs.addFirst(new Parameter(declaration(consumer, source), source.name()));
            }
            chance = Math.max(15, chance * 3 / 5);
        }
        return inputs;
    }

    private String declaration(Form consumer, Method source) {
        Form form = source.form();
        String type = form.resultType();
        if (form.role == Role.TASK && dice.percent(10)) {
            return "TaskState<Void>";
        }
        boolean mustBeOptional = form.cardinality == Cardinality.OPTIONAL
                || (form == Form.OBSERVATION && (consumer.role == Role.DESIRED || consumer.role == Role.PARTIAL));
        int optionalChance = consumer.role == Role.RELATED || consumer == Form.OPTIONAL_SECRET ? 75 : 25;
        String declaration = form.cardinality == Cardinality.LIST
                ? "List<" + type + ">"
                : mustBeOptional || dice.percent(optionalChance) ? "Optional<" + type + ">" : type;
        // A selection has the pods of later methods too, so only what nothing waits for may wait for it.
        boolean mayWait = form.runsPods() || (form.isSelection() && consumer.role == Role.REPORTED);
        String gate = mayWait && !consumer.role.takesMember() && dice.percent(50) ? "@Ready " : "";
        if (!declaration.startsWith("Optional") && dice.percent(10)) {
            return gate + "Outcome<" + declaration + ">";
        }
        if (!gate.isEmpty()) {
            return gate + declaration;
        }
        boolean restarts =
                consumer.runsPods() && consumer != Form.POD && (type.equals("Secret") || type.equals("ConfigMap"));
        return restarts && dice.percent(40) ? "@RestartOnChange " + declaration : declaration;
    }

    private void addCompanions(Method method) {
        Form form = method.form();
        if (form.isGuarded()) {
            addMemberMethod(Form.GUARD, method);
            if (dice.percent(50)) {
                addMemberMethod(Form.JOIN, method);
            }
        }
        if (form == Form.STATEFUL_SET && (dice.percent(30) || hasTurn(form))) {
            methods.add(new Method(method.name() + "budget", Form.BUDGET, List.of(), "", List.of()));
        }
        if (form == Form.ACCOUNT) {
            List<Parameter> parameters = new ArrayList<>(List.of(
                    new Parameter("Optional<String>", method.name()), new Parameter("ExternalIdentity", "identity")));
            methods.stream()
                    .filter(other -> other.form() == Form.ACCOUNT && !other.equals(method))
                    .filter(other -> method.parameters().stream()
                            .anyMatch(it -> it.name().equals(other.name())))
                    .forEach(other -> parameters.add(new Parameter("Optional<String>", other.name())));
            methods.add(new Method(nextName(Form.CLEANUP), Form.CLEANUP, List.of(), method.name(), parameters));
        }
        if (form == Form.OBSERVATION || form == Form.DEPLOYMENT) {
            addOptional(hasTurn(form) ? 100 : 30, Form.READINESS, List.of(new Parameter(form.type, method.name())));
        }
    }

    private void addMemberMethod(Form form, Method members) {
        List<Parameter> parameters = new ArrayList<>();
        parameters.add(new Parameter(members.form() == Form.DEPLOYMENTS ? "Deployment" : "Pod", "member"));
        if (form == Form.GUARD && dice.percent(85)) {
            parameters.add(new Parameter("Disruption", "disruption"));
        }
        List<Method> sources = producers().stream()
                .filter(source -> methods.indexOf(source) < methods.indexOf(members) || !waitsForReadiness(source))
                .filter(source -> dice.percent(source.form().role == Role.OBSERVED ? 90 : 30))
                .toList();
        parameters.addAll(inputs(form, sources));
        methods.add(new Method(nextName(form), form, List.of(), members.name(), parameters));
    }

    private boolean waitsForReadiness(Method method) {
        return method.form() == Form.MEMBER_TASK
                || method.parameters().stream()
                        .anyMatch(parameter -> parameter.requiresReady()
                                || methods.stream()
                                        .filter(source ->
                                                source.name().equals(parameter.name()) && !source.equals(method))
                                        .anyMatch(this::waitsForReadiness));
    }

    private void addOptional(int chance, Form form, List<Parameter> parameters) {
        if (dice.percent(chance) || hasTurn(form)) {
            methods.add(new Method(nextName(form), form, List.of(), "", parameters));
        }
    }

    /** Returns the methods whose results others can take. */
    private List<Method> producers() {
        return methods.stream()
                .filter(it -> it.form().weight > 0 || it.form().isGuarded())
                .toList();
    }

    private String nextName(Form form) {
        return form.name().toLowerCase(Locale.ROOT).replace("_", "") + methods.size();
    }
}
