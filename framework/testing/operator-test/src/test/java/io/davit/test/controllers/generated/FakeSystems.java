package io.davit.test.controllers.generated;

import io.davit.operator.Disruption;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Resources;
import io.davit.test.lifecycle.ManagedSystems;
import io.davit.test.lifecycle.Scenario;
import io.davit.test.lifecycle.Testbed;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Passes the calls of generated methods on to the systems that they manage. Those of the neighbors and of a second installation have no effect. */
final class FakeSystems implements ManagedSystems {

    private final Map<String, String> openAccounts;
    private final List<String> misuses = new ArrayList<>();
    private final Map<String, ReplicatedSystem> systemsByPrefix = new TreeMap<>();
    private final Set<String> migratedIds = new HashSet<>();
    private Supplier<Map<String, Boolean>> members = Map::of;
    private AccountService accounts;

    FakeSystems(Map<String, String> openAccounts) {
        this.openAccounts = openAccounts;
        this.accounts = new AccountService(openAccounts, misuses::add);
    }

    @Override
    public synchronized void reset(Supplier<Map<String, Boolean>> next) {
        members = next;
        misuses.clear();
        systemsByPrefix.clear();
        migratedIds.clear();
        openAccounts.clear();
        accounts = new AccountService(openAccounts, misuses::add);
    }

    @Override
    public synchronized Optional<String> findMisuse() {
        return misuses.stream().findFirst();
    }

    @Override
    public synchronized Optional<String> findStrayMember(boolean recordLost) {
        return systemsByPrefix.values().stream()
                .flatMap(system -> system.findStrayMember(recordLost).stream())
                .findFirst();
    }

    /** Returns the account's ID. */
    synchronized String openAccount(Call call) {
        useAccounts(call);
        return isJudged(call)
                ? accounts.open(
                        call.method(),
                        idempotencyKey(call),
                        Optional.ofNullable(call.idsByMethod().get(call.method())))
                : "none";
    }

    synchronized void useAccounts(Call call) {
        if (isJudged(call)) {
            call.idsByMethod().values().forEach(id -> accounts.use(call.method(), id));
        }
    }

    synchronized void migrateAccounts(Call call) {
        useAccounts(call);
        migratedIds.addAll(call.idsByMethod().values());
    }

    synchronized void queryAccounts(Call call) {
        useAccounts(call);
        if (!migratedIds.containsAll(call.idsByMethod().values())) {
            reject(call, "has used an account that was never migrated");
        }
    }

    synchronized void reject(Call call, String misuse) {
        if (isJudged(call)) {
            misuses.add(call.method() + " " + misuse);
        }
    }

    /** The first argument is the result of the account's method, and the others are those of the accounts that it needs. */
    synchronized void closeAccount(Call call) {
        if (isJudged(call)) {
            Optional<String> id = Call.idIn(call.arguments().getFirst());
            call.idsByMethod().values().stream()
                    .filter(other -> id.filter(openAccounts::containsKey).isPresent())
                    .forEach(other -> accounts.use(call.method(), other));
            accounts.close(call.method(), idempotencyKey(call), id);
        }
    }

    synchronized void join(Call call) {
        useAccounts(call);
        if (isJudged(call)) {
            systemOf(call).join(memberOf(call));
        }
    }

    synchronized void disrupt(Call call) {
        Optional<Disruption> disruption = call.all(Disruption.class).findFirst();
        if (isJudged(call) && disruption.isEmpty()) {
            systemOf(call).onUnknownDisruption();
        } else if (isJudged(call) && disruption.orElseThrow().isRemoval()) {
            systemOf(call).remove(memberOf(call));
        }
    }

    private ReplicatedSystem systemOf(Call call) {
        String member = memberOf(call);
        return systemsByPrefix.computeIfAbsent(
                member.substring(0, member.lastIndexOf('-') + 1),
                prefix -> new ReplicatedSystem(prefix, members, misuses::add));
    }

    private static String memberOf(Call call) {
        return Resources.name((HasMetadata) call.arguments().getFirst());
    }

    private static String idempotencyKey(Call call) {
        return call.all(ExternalIdentity.class).findFirst().orElseThrow().idempotencyKey();
    }

    private static boolean isJudged(Call call) {
        return Resources.name(call.sample()).equals(Bodies.RESOURCE_NAME)
                && call.sample().getMetadata().getNamespace().equals(Testbed.NAMESPACE)
                && !call.sample().getMetadata().getLabels().containsKey(Scenario.SECOND_INSTALLATION_LABEL);
    }
}
