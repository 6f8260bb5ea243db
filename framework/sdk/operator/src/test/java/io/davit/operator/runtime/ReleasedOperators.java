package io.davit.operator.runtime;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The operators whose state is in {@code releases}. Their names and signatures must not change. */
final class ReleasedOperators {

    private ReleasedOperators() {}

    record Account(String id, String password) {}

    /** Records the calls to the managed system. */
    static class Service {
        private final List<List<String>> calls = new CopyOnWriteArrayList<>();

        void call(Item item, String call) {
            calls.add(List.of(Resources.name(item), call));
        }

        void export(Item item, TaskContext<Item.Status> task) throws Exception {
            String checkpoint =
                    item.getStatus() == null ? null : item.getStatus().note();
            call(item, "attempt %d from %s".formatted(task.attempt(), checkpoint));
        }

        List<String> callsFor(String name) {
            return calls.stream()
                    .filter(call -> call.getFirst().equals(name))
                    .map(List::getLast)
                    .toList();
        }
    }

    @Operator(name = "accounts", selector = "for=accounts")
    static class Accounts {
        private final Service service;

        Accounts(Service service) {
            this.service = service;
        }

        @Check
        void check(Item item) {
            if (item.value().equals("invalid")) {
                throw new Stalled("UnknownPlan", "there is no such plan");
            }
        }

        @Related
        Ref<Secret> login(Item item) {
            return Ref.to(Resources.name(item));
        }

        @External
        Account account(Item item, Secret login, Optional<Account> account, ExternalIdentity identity) {
            service.call(item, account.map(it -> "keep " + it).orElse("create " + identity.idempotencyKey()));
            return account.orElse(new Account("id-" + Resources.name(item), "pässword"));
        }

        @External
        void mailbox(Item item, Account account) {}

        @Cleanup("mailbox")
        void deleteMailbox(Item item) {
            service.call(item, "delete mailbox");
        }

        @Cleanup("account")
        void close(Item item, Optional<Secret> login, Optional<Account> account) {
            service.call(
                    item,
                    "close %s of plan %s with %s"
                            .formatted(
                                    account.orElseThrow().id(),
                                    item.value(),
                                    Resources.text(login.orElseThrow(), "token")));
        }
    }

    @Operator(name = "exports", selector = "for=exports")
    static class Exports {
        private final Service service;

        Exports(Service service) {
            this.service = service;
        }

        @Task
        Item.Status export(Item item, TaskContext<Item.Status> task) throws Exception {
            service.export(item, task);
            return new Item.Status("done", null);
        }

        @Reported
        Optional<Item.Status> status(Item item, TaskState<Item.Status> export) {
            return export.failure()
                    .map(it -> new Item.Status(
                            "%s: %s after %d: %s"
                                    .formatted(item.value(), it.reason(), export.failedAttempts(), it.message()),
                            null));
        }
    }
}
