package org.example.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.client.StandardStatus;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** What administrators and other controllers do to one Account while its operator is down, and the remedies. */
final class AccountLifecycle {

    enum Event { EDIT, REPLACE, DELETE_AND_RESTORE, MOVE_TO_NEW_CLUSTER, RESTORE_STATUS, STAMP }

    private final String name;
    private final SplittableRandom random;
    private final TestCluster cluster;
    private final KubernetesClient client;
    private final AccountService service;
    private final List<Event> history = new ArrayList<>();
    private Account saved;

    AccountLifecycle(long seed, TestCluster cluster, KubernetesClient client, AccountService service) {
        this.name = "life-" + seed;
        this.random = new SplittableRandom(seed);
        this.cluster = cluster;
        this.client = client;
        this.service = service;
        this.saved = cluster.apply(AccountsTest.account(name, "free", "login", Map.of()));
    }

    void beforeDowntime() {
        history.add(Event.values()[random.nextInt(Event.values().length)]);
        saved = cluster.get(Account.class, name);
        if (history.getLast() == Event.DELETE_AND_RESTORE) delete();
    }

    void duringDowntime() {
        switch (history.getLast()) {
            case EDIT -> patch(Map.of("spec", Map.of("plan", "plan-" + history.size())));
            case REPLACE -> client.resource(manifest(Map.of())).update();
            case DELETE_AND_RESTORE -> restore();
            case MOVE_TO_NEW_CLUSTER -> {
                patch(Map.of("metadata", Map.of("finalizers", List.of())));
                cluster.delete(saved);
                restore();
            }
            case RESTORE_STATUS -> client.resource(saved).subresource("status")
                    .patch(PatchContext.of(PatchType.JSON), """
                    [{"op": "add", "path": "/status/conditions/-", "value":
                      {"type": "Stalled", "status": "True", "reason": "Old", "message": "",
                       "lastTransitionTime": "2026-01-01T00:00:00Z"}}]""");
            case STAMP -> patch(Map.of("metadata",
                    Map.of("annotations", Map.of("example.org/stamp", history.toString()))));
        }
    }

    void applyRemedy() {
        if (history.getLast() == Event.REPLACE) {
            cluster.awaitReason(saved, "StateLost");
            patch(Map.of("metadata", Map.of("annotations", saved.getMetadata().getAnnotations())));
        }
    }

    void verify() {
        Account account = cluster.get(Account.class, name);
        assertThat(StandardStatus.of(account).conditions())
                .as("no convergence: %s", this)
                .map(it -> it.getType() + "=" + it.getStatus())
                .contains("Ready=True").doesNotContain("Stalled=True");
        assertThat(service.created(name))
                .as("duplicate: %s", this)
                .isEqualTo(1 + Collections.frequency(history, Event.DELETE_AND_RESTORE));
        assertThat(service.named(name))
                .as("false Ready or wrong deletion: %s", this)
                .map(it -> it.id() + " " + it.plan())
                .containsExactly(account.getStatus().id() + " " + account.getSpec().plan());
    }

    void delete() {
        Account account = cluster.get(Account.class, name);
        cluster.delete(account);
        cluster.awaitDeleted(account);
        assertThat(service.named(name)).as("leak: %s", this).isEmpty();
    }

    private void restore() {
        client.resource(manifest(saved.getMetadata().getAnnotations())).create();
    }

    private Account manifest(Map<String, String> annotations) {
        return AccountsTest.account(name, saved.getSpec().plan(), "login", annotations);
    }

    private void patch(Map<String, ?> patch) {
        client.resource(saved)
                .patch(PatchContext.of(PatchType.JSON_MERGE), client.getKubernetesSerialization().asJson(patch));
    }

    @Override public String toString() {
        return name + " " + history;
    }
}
