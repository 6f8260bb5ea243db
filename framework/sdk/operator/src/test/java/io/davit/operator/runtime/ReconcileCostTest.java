package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** Counts the work that one change of a resource causes. */
class ReconcileCostTest {
    private static final List<String> RECONCILES = new CopyOnWriteArrayList<>();
    private static final Set<Item> COPIES =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

    @Operator
    static class Pages {
        @Desired
        ConfigMap html(Item item) {
            count(item);
            return new ConfigMapBuilder().addToData("index.html", item.value()).build();
        }

        @Desired
        ServiceAccount account(Item item, ConfigMap html) {
            count(item);
            return new ServiceAccount();
        }

        @Desired
        Secret login(Item item, Optional<Secret> login) {
            count(item);
            return login.orElseGet(Secret::new);
        }

        @Reported
        Item.Status status(Item item, ServiceAccount account) {
            count(item);
            return new Item.Status(Resources.name(account), null);
        }

        private static void count(Item item) {
            RECONCILES.add(MDC.get("reconcileID"));
            COPIES.add(item);
        }
    }

    @Test
    void oneChangeCausesOneReconcileOneCallPerMethodAndOneCopyOfTheResource() {
        try (TestServer server = new TestServer()) {
            server.installCrds(Item.class);
            Items items = new Items(server);
            try (var application = server.startApplication(List.of(Pages.class))) {
                Operators operators = application.getBean(Operators.class);
                for (String value : List.of("created", "changed")) {
                    RECONCILES.clear();
                    COPIES.clear();
                    items.applyAndAwaitReconciled("pages", "a", value);
                    TestServer.await("the operator is idle", operators::isIdle);
                }
            }
        }
        assertThat(RECONCILES).as("method calls").hasSize(4);
        assertThat(Set.copyOf(RECONCILES)).as("reconciles").hasSize(1);
        assertThat(COPIES).as("copies of the resource").hasSize(1);
    }
}
