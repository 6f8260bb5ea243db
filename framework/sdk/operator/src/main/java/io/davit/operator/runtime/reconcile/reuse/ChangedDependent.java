package io.davit.operator.runtime.reconcile.reuse;

import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;

/**
 * A dependent for which there has been a watch event.
 *
 * @param caches those of its cluster. Each session with a target has its own.
 */
public record ChangedDependent(DependentCaches caches, ObjectId id) {}
