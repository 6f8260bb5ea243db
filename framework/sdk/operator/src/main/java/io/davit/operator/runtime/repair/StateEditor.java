package io.davit.operator.runtime.repair;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.StatusManagers;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.discovery.Discovery;
import io.davit.operator.runtime.discovery.ServerResource;
import io.davit.operator.runtime.reconcile.task.TaskCondition;
import io.davit.operator.runtime.reconcile.task.TaskNames;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateCondition;
import io.davit.operator.runtime.state.StateKeys;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StoredState;
import io.davit.operator.runtime.status.ConditionPatch;
import io.davit.operator.runtime.status.SharedReadiness;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Shows and edits what one operator has stored in its resources. It needs neither the operator's classes nor its
 * process. Each write has a {@code resourceVersion} precondition, so the operator may be running.
 *
 * <p>An entry is the name of an external method or a task, or {@code method.field} for a field of a result. Methods throw
 * {@link IllegalArgumentException} with a message for the administrator.
 */
public final class StateEditor {

    private static final String FIELD_MANAGER = "davit-state";
    private static final int MAX_CONFLICT_ATTEMPTS = 5;

    /** @param failures a line for each record that still has another key */
    public record Reencryption(String key, int rewritten, List<String> failures) {}

    private final ApiClient api;
    private final Kind<GenericKubernetesResource> kind;
    private final StateAnnotation annotation;

    private StateEditor(ApiClient api, Kind<GenericKubernetesResource> kind, StateAnnotation annotation) {
        this.api = api;
        this.kind = kind;
        this.annotation = annotation;
    }

    /**
     * @param type a plural or a kind, optionally with its group
     * @param operator empty for the default name
     * @param keySecret empty for the default
     */
    public static StateEditor of(ApiClient api, String type, String operator, String keySecret, InstantSource clock) {
        List<ServerResource> matches = Discovery.read(api::read).resources().stream()
                .filter(each -> Stream.of(each.plural(), each.kind())
                        .anyMatch(name ->
                                type.equalsIgnoreCase(name) || type.equalsIgnoreCase(name + "." + each.group())))
                .toList();
        if (matches.size() != 1) {
            throw new IllegalArgumentException(
                    "%d resource types are named \"%s\"; use PLURAL.GROUP from kubectl api-resources"
                            .formatted(matches.size(), type));
        }
        ServerResource found = matches.getFirst();
        String fullName = found.group().isEmpty() ? found.plural() : found.groupResource();
        String name = operator.isEmpty() ? fullName : operator;
        return new StateEditor(
                api,
                new Kind<>(
                        GenericKubernetesResource.class,
                        found.apiVersion(),
                        found.kind(),
                        found.plural(),
                        found.namespaced()),
                new StateAnnotation(
                        name,
                        fullName,
                        new StateKeys(
                                api,
                                keySecret.isEmpty() ? ExternalPlan.encryptionKeySecretName(name) : keySecret,
                                clock)));
    }

    /** Describes the record and the tasks, without any stored value. */
    public List<String> show(Key key) {
        GenericKubernetesResource resource = fetch(key);
        List<String> lines = new ArrayList<>(List.of("Operator: " + annotation.operatorName()));
        annotation.keyNameOf(resource).ifPresent(name -> lines.add("Key: " + name));
        StoredState state = read(resource);
        if (state instanceof StoredState.Known(StateRecord record) && record.isPersisted()) {
            record.startedMethods().forEach(method -> lines.add(describe(record, method, resource)));
            record.savedCleanupInputNames().forEach(name -> lines.add("Copy for the cleanup: " + name));
        } else {
            lines.add("Record: " + describe(state));
        }
        List<Condition> conditions = conditionsOf(resource);
        for (String task : tasksOf(resource)) {
            conditions.stream()
                    .filter(each ->
                            TaskCondition.conditionTypes(task).getFirst().equals(each.getType()))
                    .forEach(outcome -> lines.add("Task %s: %s".formatted(task, outcome.getReason())));
        }
        return lines;
    }

    /** Discards an entry. Its method or task starts over, and its external resource is not cleaned up. */
    public void forget(Key key, String entry) {
        move(key, entry, null);
    }

    public void rename(Key key, String entry, String newName) {
        if (!newName.matches("[-\\w$]{1,253}")) {
            throw new IllegalArgumentException("\"%s\" is not the name of a method or field".formatted(newName));
        }
        move(key, entry, newName);
    }

    /** Records that a method's external resource exists. */
    public void confirm(Key key, String method) {
        edit(key, resource -> {
            StateRecord record = requireRecord(resource);
            requireEntry(record.methodsWithWork().anyMatch(method::equals), method, record);
            record.confirm(method, resource.getMetadata().getUid());
            write(resource, record);
        });
    }

    /** Discards the record, even an unreadable one, and the operator's share of {@code Ready}. The outcomes of tasks remain. */
    public void forgetAll(Key key) {
        GenericKubernetesResource before = fetch(key);
        String verdict = SharedReadiness.conditionType(annotation.operatorName());
        boolean hasVerdict = conditionsOf(before).stream().anyMatch(each -> verdict.equals(each.getType()));
        if (hasVerdict) {
            edit(key, resource -> moveConditions(resource, List.of(verdict), List.of()));
        }
        edit(key, resource -> {
            StoredState state = read(resource);
            if (!(state instanceof StoredState.Known(StateRecord record))) {
                write(
                        resource,
                        StateRecord.replacingLost(provenMilestone(resource).orElse(0)));
            } else if (record.isPersisted()) {
                record.startedMethods().toList().forEach(record::forget);
                write(resource, record);
            } else if (!hasVerdict) {
                throw new IllegalArgumentException(describe(state));
            }
        });
    }

    /** Adds a key to the Secret, which is created if necessary, and returns its name. */
    public String newKey() {
        return annotation.keys().addKey();
    }

    /** Encrypts the records of the selected resources in all namespaces with the newest key. */
    public Reencryption reencrypt(String selector) {
        requireKeys();
        String current = annotation.keys().currentKeyName();
        List<Key> outdated = api
                .list(
                        kind.path(null) + "?labelSelector=" + URLEncoder.encode(selector, StandardCharsets.UTF_8),
                        PartialObjectMetadata.class)
                .items()
                .stream()
                .filter(each -> annotation
                        .keyNameOf(each)
                        .filter(name -> !name.equals(current))
                        .isPresent())
                .map(Key::of)
                .toList();
        List<String> failures = new ArrayList<>();
        for (Key key : outdated) {
            try {
                edit(key, resource -> write(resource, requireRecord(resource)));
            } catch (IllegalArgumentException | KubernetesClientException e) {
                failures.add(key + ": " + e.getMessage());
            }
        }
        return new Reencryption(current, outdated.size() - failures.size(), failures);
    }

    private void move(Key key, String entry, @Nullable String newName) {
        edit(key, resource -> {
            List<String> tasks = tasksOf(resource);
            if (tasks.contains(entry)) {
                requireFree(newName != null && tasks.contains(StringUtils.uncapitalize(newName)), newName);
                moveConditions(
                        resource,
                        TaskCondition.conditionTypes(entry),
                        newName == null ? List.of() : TaskCondition.conditionTypes(newName));
            } else {
                StateRecord record = requireRecord(resource);
                move(record, entry, newName);
                write(resource, record);
            }
        });
    }

    private static void move(StateRecord record, String entry, @Nullable String newName) {
        if (!record.hasStarted(entry)) {
            List<String> path = List.of(entry.split("\\.", -1));
            Optional<String> moved = record.result(path.getFirst())
                    .flatMap(json -> ResultFields.move(json, path.subList(1, path.size()), newName));
            requireEntry(moved.isPresent(), entry, record);
            record.setResult(path.getFirst(), moved.orElseThrow());
        } else if (newName == null) {
            record.forget(entry);
        } else {
            requireFree(record.hasStarted(newName), newName);
            record.rename(entry, newName);
        }
    }

    /** @param newTypes empty to remove the conditions */
    private void moveConditions(GenericKubernetesResource resource, List<String> types, List<String> newTypes) {
        List<Condition> conditions = new ArrayList<>();
        for (Condition each : conditionsOf(resource)) {
            int index = types.indexOf(each.getType());
            if (index < 0) {
                conditions.add(each);
            } else if (!newTypes.isEmpty()) {
                conditions.add(each.edit().withType(newTypes.get(index)).build());
            }
        }
        ConditionPatch.replace(api, kind, resource, conditions, FIELD_MANAGER);
    }

    private void edit(Key key, Consumer<GenericKubernetesResource> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                change.accept(fetch(key));
                return;
            } catch (StaleObjectException e) {
                if (attempt == MAX_CONFLICT_ATTEMPTS) {
                    throw new IllegalArgumentException(e.getMessage() + "; try again", e);
                }
            }
        }
    }

    private GenericKubernetesResource fetch(Key key) {
        return api.get(kind, key.namespace(), key.name())
                .orElseThrow(
                        () -> new IllegalArgumentException(kind.describe(key.namespace(), key.name()) + " not found"));
    }

    private void write(GenericKubernetesResource resource, StateRecord record) {
        requireKeys();
        record.incrementRevision();
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", resource.getMetadata().getResourceVersion())
                .putObject("annotations")
                .put(annotation.annotationKey(), annotation.encrypt(Key.of(resource), record));
        try {
            api.merge(kind, resource.getMetadata(), patch, FIELD_MANAGER);
        } catch (KubernetesClientException e) {
            throw e.getCode() == 409 ? new StaleObjectException(Key.of(resource).toString()) : e;
        }
    }

    private StoredState read(GenericKubernetesResource resource) {
        return annotation
                .read(Key.of(resource), resource.getMetadata())
                .resolve(StateRecord.empty(), provenMilestone(resource));
    }

    private OptionalLong provenMilestone(GenericKubernetesResource resource) {
        return new StateCondition(annotation).provenMilestone(Key.of(resource), conditionsOf(resource));
    }

    private List<Condition> conditionsOf(GenericKubernetesResource resource) {
        return api.tree(resource)
                .at("/status/conditions")
                .valueStream()
                .map(each -> api.value(each, Condition.class))
                .toList();
    }

    private List<String> tasksOf(GenericKubernetesResource resource) {
        return TaskNames.recorded(annotation.operatorName(), conditionsOf(resource), StatusManagers.of(resource))
                .toList();
    }

    private StateRecord requireRecord(GenericKubernetesResource resource) {
        StoredState state = read(resource);
        if (state instanceof StoredState.Known(StateRecord record) && record.isPersisted()) {
            return record;
        }
        throw new IllegalArgumentException(describe(state));
    }

    private void requireKeys() {
        if (!annotation.keys().exist()) {
            throw new IllegalArgumentException(describe(new StoredState.NoKey()));
        }
    }

    private static void requireEntry(boolean exists, String entry, StateRecord record) {
        if (!exists) {
            throw new IllegalArgumentException("there is no entry \"%s\"; the methods are %s"
                    .formatted(entry, record.methodsWithWork().toList()));
        }
    }

    private static void requireFree(boolean taken, @Nullable String name) {
        if (taken) {
            throw new IllegalArgumentException("there is already an entry \"" + name + "\"; forget one of them");
        }
    }

    private String describe(StoredState state) {
        Key secret = annotation.keys().location();
        return switch (state) {
            case StoredState.Known ignored ->
                "the operator %s has no record of external work; select another one with --operator"
                        .formatted(annotation.operatorName());
            case StoredState.KeyMissing(String key) ->
                "the key %s is not in Secret %s; select another Secret with --key-secret".formatted(key, secret);
            case StoredState.NoKey ignored ->
                "Secret %s has no key; select another Secret with --key-secret, or run davit state new-key"
                        .formatted(secret);
            case StoredState.Corrupt ignored -> "the annotation %s was modified".formatted(annotation.annotationKey());
            case StoredState.Lost ignored ->
                "the annotation %s was removed or rolled back".formatted(annotation.annotationKey());
        };
    }

    private static String describe(StateRecord record, String method, HasMetadata resource) {
        StringJoiner line = new StringJoiner(", ", "Method " + method + ": ", "")
                .add("idempotency key " + record.idempotencyKey(method));
        line.add(record.result(method)
                .map(json -> "result " + ResultFields.withoutValues(json))
                .orElse("no result"));
        if (record.isCleanedUp(method)) {
            line.add("cleaned up");
        } else if (record.hasCleanupStarted(method)) {
            line.add("cleanup begun");
        } else if (record.isRestored(method, resource.getMetadata().getUid())) {
            line.add("restored");
        }
        return line.toString();
    }
}
