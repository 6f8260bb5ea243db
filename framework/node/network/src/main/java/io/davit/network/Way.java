package io.davit.network;

import io.davit.network.service.Frontend;
import io.davit.network.service.Viewpoint;
import io.davit.operator.cache.Key;
import java.util.List;
import java.util.Optional;

/** @deprecated use {@link ConnectionTrace} */
@Deprecated
public record Way(String from, String to, List<Step> steps, List<Branch> branches, Optional<Entry> entry) {

    /** @deprecated use {@link ConnectionTrace.Entry} */
    @Deprecated
    public record Entry(Viewpoint node, Frontend frontend) {

        public Key serviceKey() {
            return frontend.key();
        }

        /** @deprecated use {@link #serviceKey} */
        @Deprecated
        @SuppressWarnings("InlineMeSuggester")
        public io.davit.operator.runtime.watch.Key service() {
            return new io.davit.operator.runtime.watch.Key(
                    serviceKey().namespace(), serviceKey().name());
        }
    }

    /** @deprecated use {@link ConnectionTrace.PodPort} */
    @Deprecated
    public record Place(Key podKey, int port) {

        /** @deprecated use {@link #Place(Key, int)} */
        @Deprecated
        @SuppressWarnings("InlineMeSuggester")
        public Place(io.davit.operator.runtime.watch.Key key, int port) {
            this(new Key(key.namespace(), key.name()), port);
        }

        /** @deprecated use {@link #podKey} */
        @Deprecated
        @SuppressWarnings("InlineMeSuggester")
        public io.davit.operator.runtime.watch.Key pod() {
            return new io.davit.operator.runtime.watch.Key(podKey.namespace(), podKey.name());
        }
    }

    /** @deprecated use {@link ConnectionTrace.Branch} */
    @Deprecated
    public record Branch(String endpoint, Optional<Place> place, List<Step> steps) {

        /** Returns the step at which the connection fails, or empty if it succeeds. */
        public Optional<Step> end() {
            return steps.stream().filter(step -> step.result().isFailure()).findFirst();
        }

        /** Returns the pod port that is reached, or empty if the connection fails or the endpoint is not a pod. */
        public Optional<Place> reached() {
            return end().isEmpty() ? place : Optional.empty();
        }
    }

    /** @deprecated use {@link ConnectionTrace.Reachability} */
    @Deprecated
    public enum Reach {
        YES,
        /** Only some of the endpoints are reachable. */
        SOMETIMES,
        UNSURE,
        NO
    }

    public Reach reach() {
        return Reach.valueOf(toTrace().reachability().name());
    }

    /** Returns the step at which the connection fails or becomes undetermined, if any. */
    public Optional<Step> decisive() {
        return toTrace().decisiveStep();
    }

    @Override
    public String toString() {
        return toTrace().toString();
    }

    static Way of(ConnectionTrace trace) {
        return new Way(
                trace.from(),
                trace.to(),
                trace.steps(),
                trace.branches().stream().map(Way::fromTraceBranch).toList(),
                trace.entry().map(each -> new Entry(each.node(), each.frontend())));
    }

    ConnectionTrace toTrace() {
        return new ConnectionTrace(
                from,
                to,
                steps,
                branches.stream().map(Way::toTraceBranch).toList(),
                entry.map(each -> new ConnectionTrace.Entry(each.node(), each.frontend())));
    }

    private static Branch fromTraceBranch(ConnectionTrace.Branch branch) {
        Optional<Place> place = branch.podPort().map(each -> new Place(each.podKey(), each.port()));
        return new Branch(branch.endpoint(), place, branch.steps());
    }

    private static ConnectionTrace.Branch toTraceBranch(Branch branch) {
        Optional<ConnectionTrace.PodPort> podPort =
                branch.place().map(each -> new ConnectionTrace.PodPort(each.podKey(), each.port()));
        return new ConnectionTrace.Branch(branch.endpoint(), podPort, branch.steps());
    }
}
