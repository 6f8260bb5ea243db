package org.example.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.client.StandardStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.example.account.AccountService.Fault;

/** The random changes and faults of one Account, and the invariants that hold after them. */
final class AccountSequence {

    private final String name;
    private final SplittableRandom random;
    private final KubernetesClient client;
    private final AccountService service;
    private final List<String> history = new ArrayList<>();
    private String plan;
    private boolean deleted;
    private boolean retained;

    AccountSequence(long seed, KubernetesClient client, AccountService service) {
        this.name = "seed-" + seed;
        this.random = new SplittableRandom(seed);
        this.client = client;
        this.service = service;
    }

    String name() {
        return name;
    }

    void step() {
        inject(switch (random.nextInt(5)) {
            case 0 -> Fault.OUTAGE;
            case 1 -> Fault.LOST_RESPONSE;
            default -> Fault.NONE;
        });
        int choice = random.nextInt(10);
        if (plan == null) {
            retained = choice == 0;
            apply("free");
        } else if (!deleted && choice < 5) {
            apply(plan.equals("free") ? "pro" : "free"); // every second edit is a revert
        } else if (choice >= 8) {
            delete();
        }
    }

    void inject(Fault fault) {
        history.add(fault.name());
        service.inject(name, fault);
    }

    void delete() {
        if (!deleted) {
            deleted = true;
            history.add("delete");
            client.resources(Account.class).withName(name).delete();
        }
    }

    private void apply(String next) {
        plan = next;
        history.add(next);
        Account account = AccountsTest.account(name, plan, "login",
                Map.of("davit.io/deletion-policy", retained ? "Retain" : "Delete"));
        client.resource(account).serverSideApply();
    }

    /**
     * @param account null if it no longer exists
     * @param recovered whether every call has been retried since the last fault
     */
    void verify(Account account, boolean recovered) {
        List<AccountService.Stored> stored = service.named(name);
        assertThat(service.created(name)).as("duplicate: %s", this).isLessThan(2);
        if (!deleted || retained) assertThat(stored).as("wrong deletion: %s", this).hasSize(service.created(name));
        else if (account == null) assertThat(stored).as("leak: %s", this).isEmpty();

        boolean ready = account != null && StandardStatus.of(account).conditions().stream()
                .anyMatch(it -> it.getType().equals("Ready") && it.getStatus().equals("True"));
        if (ready) {
            assertThat(stored)
                    .as("false Ready: %s", this)
                    .map(it -> it.id() + " " + it.plan())
                    .containsExactly(account.getStatus().id() + " " + plan);
        }
        if (recovered) assertThat(deleted ? account == null : ready).as("no convergence: %s", this).isTrue();
    }

    @Override
    public String toString() {
        return name + " " + history;
    }
}
