package io.davit.rbac.usage;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.davit.rbac.Action;
import io.davit.rbac.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tracks which of a subject's permissions its requests have used. It is thread-safe, and its memory use is bounded. */
public final class RightsInUse {

    /** Bounds the cache, because clients can request anything. Evicted entries are recomputed. */
    private static final int MAX_CACHE_SIZE = 50_000;

    private final List<Permission> permissions = new ArrayList<>();
    private final Set<String> resourceNames = new HashSet<>();
    private final Cache<Action, Boolean> allowedByAction = Caffeine.newBuilder()
            .maximumSize(MAX_CACHE_SIZE)
            .executor(Runnable::run)
            .build();

    public RightsInUse(Collection<HeldRule> rules) {
        rules.forEach(this::addPermissionsOf);
    }

    /** One verb on one resource, or on one path. */
    private static final class Permission {

        private final HeldRule heldRule;
        private final Rule rule;
        private volatile boolean used;

        Permission(HeldRule heldRule, Rule rule) {
            this.heldRule = heldRule;
            this.rule = rule;
        }
    }

    private void addPermissionsOf(HeldRule held) {
        Rule rule = held.rule();
        resourceNames.addAll(rule.names());
        for (String verb : rule.verbs()) {
            for (String group : rule.groups()) {
                for (String resource : rule.resources()) {
                    permissions.add(new Permission(
                            held, new Rule(List.of(verb), List.of(group), List.of(resource), rule.names(), List.of())));
                }
            }
            for (String path : rule.paths()) {
                permissions.add(
                        new Permission(held, new Rule(List.of(verb), List.of(), List.of(), List.of(), List.of(path))));
            }
        }
    }

    /** Records a request and marks every rule that allows it as used. Returns false if none does. */
    public boolean use(Action action) {
        return allowedByAction.get(normalize(action), this::markUsed);
    }

    /** Drops the attributes that no rule distinguishes. */
    private Action normalize(Action action) {
        return switch (action) {
            case Action.OnPath path -> path;
            case Action.OnResource on ->
                new Action.OnResource(
                        on.verb(),
                        on.group(),
                        on.resource(),
                        on.subresource(),
                        on.namespace(),
                        resourceNames.contains(on.name()) ? on.name() : "");
        };
    }

    private boolean markUsed(Action action) {
        Rule desired = Rule.allowing(action);
        String namespace = action instanceof Action.OnResource on ? on.namespace() : "";
        boolean allowed = false;
        for (Permission part : permissions) {
            if (part.heldRule.appliesIn(namespace) && part.rule.covers(desired)) {
                part.used = true;
                allowed = true;
            }
        }
        return allowed;
    }

    /** Returns the unused permissions, in rule order. */
    public List<UnusedRight> unused() {
        Map<List<Object>, List<String>> verbs = new LinkedHashMap<>();
        for (Permission part : permissions) {
            if (!part.used) {
                String group =
                        part.rule.groups().isEmpty() ? "" : part.rule.groups().getFirst();
                String target = part.rule.resources().isEmpty()
                        ? part.rule.paths().getFirst()
                        : part.rule.resources().getFirst();
                verbs.computeIfAbsent(List.of(part.heldRule, group, target), any -> new ArrayList<>())
                        .addAll(part.rule.verbs());
            }
        }
        List<UnusedRight> unused = new ArrayList<>();
        verbs.forEach((key, groupVerbs) -> unused.add(
                new UnusedRight((HeldRule) key.get(0), (String) key.get(1), (String) key.get(2), groupVerbs)));
        return unused;
    }
}
