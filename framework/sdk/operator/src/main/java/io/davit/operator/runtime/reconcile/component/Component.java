package io.davit.operator.runtime.reconcile.component;

import io.davit.operator.cache.Key;
import java.util.List;

/** A part of an operator that keeps state or runs work between reconciliations. */
public interface Component {

    /** Discards what this replica has seen in an earlier term, because another one may have led since. */
    default void startTerm() {}

    /** Discards what is in memory about a resource. */
    default void forget(Key resource) {}

    /** Returns whether no work is under way. Work that has news for a resource enqueues it before it ends. */
    default boolean isIdle() {
        return true;
    }

    /** Called after the work queue has stopped. */
    default void close() {}

    /** Returns a component that passes each call to these, in this order. */
    static Component inOrder(Component... components) {
        List<Component> all = List.of(components);
        return new Component() {
            @Override
            public void startTerm() {
                all.forEach(Component::startTerm);
            }

            @Override
            public void forget(Key resource) {
                all.forEach(each -> each.forget(resource));
            }

            @Override
            public boolean isIdle() {
                return all.stream().allMatch(Component::isIdle);
            }

            @Override
            public void close() {
                all.forEach(Component::close);
            }
        };
    }
}
