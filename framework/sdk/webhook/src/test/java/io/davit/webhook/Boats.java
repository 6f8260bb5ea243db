package io.davit.webhook;

import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Defaults;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Map;
import java.util.Objects;

/** An operator that validates {@link Boat}s with every feature of a check. */
@Operator
public class Boats {

    @Defaults
    Boat.Spec colour(Boat boat) {
        Boat.Spec spec = boat.getSpec();
        return new Boat.Spec(
                spec.name(), spec.length(), Objects.requireNonNullElse(spec.colour(), "white"), spec.turnaround());
    }

    @Check
    void length(Boat boat) {
        Integer length = boat.getSpec().length();
        if (length != null && length > 100) {
            throw new Stalled("TooLong", "spec.length: no berth is longer than 100, not " + length);
        }
        if (length != null && length == 99) {
            throw new IllegalStateException("the ruler is broken");
        }
    }

    @Check
    void season(Boat boat) {
        if ("ice".equals(boat.getSpec().colour())) {
            throw new Waiting("Winter", "the harbour is frozen");
        }
    }

    @Check
    void owner(Boat boat, Admission<Boat> admission) {
        admission
                .old()
                .filter(old -> !old.getSpec().name().equals(boat.getSpec().name()))
                .ifPresent(old -> {
                    throw new Stalled("Renamed", "spec.name: it is bad luck to rename a boat");
                });
        if (admission.user().getUsername().equals("jane")) {
            admission.warn("Ahoy, Jane" + (admission.isDryRun() ? ", in a dry run" : ""));
            admission.audit("greeted", "jane");
        }
    }

    @Desired
    ConfigMap papers(Boat boat) {
        ConfigMap papers = new ConfigMap();
        papers.setData(Map.of("name", boat.getSpec().name()));
        return papers;
    }
}
