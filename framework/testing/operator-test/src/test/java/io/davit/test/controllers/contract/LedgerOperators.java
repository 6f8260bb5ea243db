package io.davit.test.controllers.contract;

import io.davit.operator.Cleanup;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Selection;
import io.davit.operator.Task;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Operators that use references from an index, derived values and outcomes. */
final class LedgerOperators {
    private LedgerOperators() {}

    /** What the methods do and see. */
    static final class Script {
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile Runnable work = () -> {};
    }

    @Operator(name = "parents", selector = "for=parents")
    record Parents(Script script) {
        @Related
        Selection<Ledger> children(Ledger ledger) {
            return Selection.withRefTo(
                    ledger,
                    child -> Stream.ofNullable(child.getSpec().parent())
                            .flatMap(names -> Stream.of(names.split(",")))
                            .map(Parents::parseRef)
                            .toList());
        }

        private static Ref<?> parseRef(String name) {
            if (name.equals("?")) {
                throw new IllegalArgumentException("the parent is not a name");
            }
            return Ref.to(name);
        }

        @Derived
        List<String> names(Ledger ledger, List<Ledger> children) {
            return children.stream().map(Resources::name).toList();
        }

        @Desired
        List<ConfigMap> pages(Ledger ledger, List<String> names) {
            return names.stream()
                    .map(name -> new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName(Resources.name(ledger, name))
                            .endMetadata()
                            .build())
                    .toList();
        }

        @External
        void post(Ledger ledger, List<String> names) {
            script.calls.add("post " + Resources.name(ledger) + " " + names);
        }

        @Cleanup
        void close(Ledger ledger, List<String> names) {
            script.calls.add("close " + Resources.name(ledger) + " " + names);
        }
    }

    @Operator(name = "capturing", selector = "for=capturing")
    static class Capturing {
        @Related
        Selection<Ledger> children(Ledger ledger) {
            return Selection.referringTo(ledger, child -> ledger.getSpec().value());
        }
    }

    @Operator(name = "published", selector = "for=published", standardConditions = false)
    record Published(Script script) {
        @External(keep = true)
        void post(Ledger ledger) {
            script.work.run();
        }

        @Reported
        Ledger.Note posted(Ledger ledger, Outcome<Done> post) {
            return Ledger.Note.of(Ledger.Type.Posted, post instanceof Outcome.Success, describe(post));
        }

        @Reported
        Optional<Ledger.Note> audited(Ledger ledger, Done post) {
            return Optional.of(Ledger.Note.of(Ledger.Type.Audited, true, "Audited"))
                    .filter(any -> !ledger.getSpec().value().equals("unaudited"));
        }
    }

    @Operator(name = "standard", selector = "for=standard", formerFieldManagers = "former")
    record Standard(Script script) {
        @External(keep = true)
        void post(Ledger ledger) {
            script.work.run();
        }
    }

    @Operator(name = "exporting", selector = "for=exporting")
    record Exporting(Script script) {
        @Task(on = "example.com/export")
        void export(Book book) {
            script.work.run();
        }

        @Desired
        ConfigMap outcome(Book book, Outcome<Done> export) {
            return new ConfigMapBuilder().addToData("export", describe(export)).build();
        }
    }

    private static String describe(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?> ignored -> "Success";
            case Outcome.Missing<?> ignored -> "Missing";
            case Outcome.Pending<?> pending -> "Pending:" + pending.reason();
            case Outcome.Failure<?> failure -> (failure.stalled() ? "Stalled:" : "Failure:") + failure.reason();
        };
    }
}
