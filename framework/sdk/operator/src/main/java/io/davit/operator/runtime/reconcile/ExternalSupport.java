package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateKeys;
import io.davit.operator.runtime.workqueue.Backoff;

/** What the external work of all of an operator's resources shares. */
record ExternalSupport(ExternalPlan plan, StateAnnotation stateAnnotation, Backoff<Key> backoff) {
    static ExternalSupport of(OperatorPlan operator, ApiClient api, OperatorClock clock, Backoff<Key> backoff) {
        ExternalPlan plan = new ExternalPlan(operator);
        StateKeys keys = new StateKeys(api, plan.encryptionKeySecretName(), clock);
        return new ExternalSupport(plan, new StateAnnotation(operator.name(), operator.resource(), keys), backoff);
    }
}
