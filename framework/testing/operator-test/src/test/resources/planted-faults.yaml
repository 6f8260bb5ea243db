# One-line faults of the runtime, for PlantedFaultsTest. The correct text must occur once in its file.
# The class is redefined in the running JVM, so a fault must not change which variables a lambda captures.
- name: second-member-down
  file: reconcile/disruption/DisruptionPlanner
  correct: "if (other.health() != Health.READY) {"
  faulty: "if (other.health() == Health.MISSING) {"
- name: task-not-spared
  file: reconcile/disruption/DisruptionPlanner
  correct: "!begun && circumstances.busy()"
  faulty: "begun && circumstances.busy()"
- name: new-volume-keeps-membership
  file: reconcile/disruption/DisruptionPlanner
  correct: "hasNewVolume(entry, member) ? entry.withPhase(firstPhase(member)) : entry"
  faulty: "entry"
- name: deferral-lost-on-conflict
  file: reconcile/disruption/Procedure
  correct: "effects.storeDeferral(deferred);"
  faulty: "effects.store(deferred);"
- name: deferred-removal-has-begun
  file: reconcile/disruption/Procedure
  correct: "verdict.type() == Verdict.Type.DEFERRED && !begun"
  faulty: "verdict.type() == Verdict.Type.DEFERRED && begun"
- name: guard-skipped-for-restarts
  file: reconcile/disruption/Procedure
  correct: "offer.bypass() ? Verdict.PERMITTED"
  faulty: "offer.bypass() || offer.type() == Offer.Type.RESTART ? Verdict.PERMITTED"
- name: ready-before-removal
  file: reconcile/disruption/Procedure
  correct: "upToDate == desired && leaving == 0"
  faulty: "upToDate == desired"
- name: failed-pod-not-repaired
  file: reconcile/disruption/Procedure
  correct: "|| member.health() == Member.Health.FAILED"
  faulty: ""
- name: replacement-never-consumed
  file: reconcile/disruption/Procedure
  correct: ".consume(Request.REPLACE, member)"
  faulty: ""
- name: prune-on-a-guess
  file: reconcile/dependent/DeletionPlanner
  correct: "&& result.permit().allows(Permit.DELETE)"
  faulty: ""
- name: prune-other-component
  file: reconcile/dependent/DeletionPlanner
  correct: "step.desiredAnnotation().value().equals(metadata.componentNameOf(object))"
  faulty: "true"
- name: keep-ignored
  file: reconcile/dependent/DeletionPlanner
  correct: "!metadata.isRetained(object, settings)"
  faulty: "true"
- name: deletion-without-event
  file: reconcile/dependent/Pruner
  correct: "log.deleted(resource, deletion.object(), deletion.cause());"
  faulty: "log.remember(deletion.object());"
- name: unknown-passes-for-empty
  file: reconcile/step/ArgumentResolver
  correct: "previous.isEmpty() ? OptionalInputs.permitWithout(plan, source, scope) : Permit.DELETE"
  faulty: "Permit.DELETE"
- name: guessed-reference-is-absent
  file: reconcile/step/ArgumentResolver
  correct: "new StepResult.Objects(absent.others(), absent.permit())"
  faulty: "new StepResult.Objects(absent.others(), Permit.DELETE)"
- name: rejected-edit-stops-failover
  file: reconcile/step/Fallback
  correct: "return LIVE_OBJECTS;"
  faulty: "return WAIT;"
- name: cleanup-skipped
  file: reconcile/finalization/Finalization
  correct: "cleanup.run(resource.get(), state, tasks, now)"
  faulty: "Report.EMPTY"
- name: finished-task-repeats
  file: reconcile/task/TaskTransitions
  correct: "&& !facts.request().equals(record.run().request())"
  faulty: ""
- name: write-without-lease
  file: leaderelection/LeaderWriteInterceptor
  correct: "!request.method().equals(\"GET\")"
  faulty: "request.method().equals(\"POST\")"
- name: dirty-key-dropped
  file: workqueue/WorkQueue
  correct: "dirtyKeys.add(key);"
  faulty: ""
- name: relist-misses-deletions
  file: informer/Reflector
  correct: "absent.forEach(this::remove);"
  faulty: ""
- name: held-update-is-applied
  file: reconcile/rollout/Hold
  correct: "return Optional.ofNullable(live).map("
  faulty: "return live != null ? Optional.of(desired) : Optional.ofNullable(live).map("
- name: stale-permission
  file: reconcile/disruption/ClusterEffects
  correct: "return (!offer.lowersAvailability()"
  faulty: "return (offer.lowersAvailability()"
- name: unproven-revision-spreads
  file: reconcile/disruption/DisruptionPlanner
  correct: "return moved.isEmpty() ||"
  faulty: "return moves ||"
- name: edit-passes-the-release
  file: reconcile/rollout/RolloutTransitions
  correct: "Request.NOW || (granted"
  faulty: "Request.NOW || held.isEdited() || (granted"
- name: memory-outlives-term
  file: reconcile/queue/ResourceState
  correct: "expired = uid != null;"
  faulty: ""
- name: optional-input-frees-restart
  file: reconcile/step/Waits
  correct: "OptionalInputs.waitsWhileUnknown(plan, result, scope)"
  faulty: "true"
- name: zero-replicas-are-kept
  file: apply/ReplicaHandover
  correct: "Math.max(replicas, 1)"
  faulty: "replicas"
- name: last-known-input-finishes-edit
  file: reconcile/rollout/RolloutGate
  correct: "case StepResult.Unknown ignored -> true;"
  faulty: "case StepResult.Unknown result -> result instanceof StepResult.InProgress;"
- name: forecast-lacks-task-state
  file: reconcile/step/StepScope
  correct: "copy.taskStates.putAll(taskStates);"
  faulty: ""
- name: selector-leaves-missing-workload
  file: reconcile/rollout/LiveFields
  correct: "complete && podLabels"
  faulty: "(complete || true) && podLabels"
- name: patched-zero-is-kept
  file: apply/ReplicaHandover
  correct: "|| replicas == 1"
  faulty: "|| replicas <= 1"
- name: terminating-claim-is-unnoticed
  file: reconcile/disruption/StatefulSetGroup
  correct: "query.memory().forgetClaimsOf(pod);"
  faulty: ""
- name: restored-status-hides-edit
  file: reconcile/rollout/Rollouts
  correct: " && !wasRestoredDuringEdit(resource)"
  faulty: ""
- name: held-edit-explains-restart
  file: reconcile/rollout/UnexplainedRestarts
  correct: " && heldEdit != Edit.NEW"
  faulty: ""
- name: edit-ends-turn-at-once
  file: reconcile/rollout/RolloutTransitions
  correct: "wasReady == turn.wasReady() ? turn.since() : facts.now()"
  faulty: "turn.since()"
- name: lost-roster-ignores-terminating-member
  file: reconcile/disruption/DisruptionPlanner
  correct: ": each.health() == Health.TERMINATING)"
  faulty: ": false)"
- name: guessed-reference-hides-deadlock
  file: reconcile/step/Waits
  correct: "inputsOf(step).filter(this::isMissingGuess)"
  faulty: "Stream.empty()"
- name: guessed-members-hide-deadlock
  file: reconcile/disruption/Membership
  correct: "return !desiredOf(step).permit().allows(Permit.DELETE);"
  faulty: "return !desiredOf(step).permit().allows(Permit.UPDATE);"
- name: edit-during-wait-is-finished-at-once
  file: reconcile/rollout/Hold
  correct: "(editBegins || applied.isUnfinished(step))"
  faulty: "((editBegins && false) || applied.isUnfinished(step))"
- name: wait-outlasts-its-release
  file: reconcile/rollout/RolloutGate
  correct: "(withdrawn || unreadReferences.isEmpty())"
  faulty: "unreadReferences.isEmpty()"
- name: repair-waits-for-removal
  file: reconcile/disruption/DisruptionPlanner
  correct: " && !unblocks(step, other)"
  faulty: ""
- name: revert-ignores-applied-part
  file: reconcile/rollout/Hold
  correct: "delivered = delivered.withoutSpec();"
  faulty: ""
- name: forecast-stops-at-external-call
  file: reconcile/step/ArgumentResolver
  correct: "if (!lastResult.isEmpty())"
  faulty: "if (false)"
- name: further-release-passes-a-wait
  file: reconcile/rollout/HeldChanges
  correct: "return restarted || "
  faulty: "return "
- name: forecast-stops-at-partial-method
  file: reconcile/rollout/Forecaster
  correct: ", Role.PARTIAL);"
  faulty: ");"
- name: reference-hides-unnamed-release
  file: reconcile/rollout/RolloutGate
  correct: "unexplained = !caused || restartsUnexplained;"
  faulty: "unexplained = !caused;"
- name: unnamed-release-passes-a-first-call
  file: reconcile/rollout/RolloutGate
  correct: " && lacking.isEmpty()"
  faulty: ""
- name: explained-change-carries-unnamed-release
  file: reconcile/rollout/RolloutGate
  correct: " || restarts.occurInOtherWorkloads(next)"
  faulty: ""
- name: deadlock-through-an-outcome
  file: reconcile/step/Waits
  correct: "Stream.concat(step.inputs().stream(), outcomes).toList()"
  faulty: "step.inputs()"
- name: wait-is-hidden-by-a-first-call
  file: reconcile/Reconciliation
  correct: "any -> plan.writesStandardConditions()"
  faulty: "any -> !plan.writesStandardConditions()"
- name: derived-value-stops-a-repair
  file: reconcile/step/Fallback
  correct: "each -> repairs(plan, each)"
  faulty: "each -> repairs(plan, each) && false"
- name: repair-waits-for-a-member-that-never-joins
  file: reconcile/disruption/DisruptionPlanner
  correct: "member.health() != Health.DEGRADED"
  faulty: "true"
- name: wait-for-a-reference-hides-unnamed-release
  file: reconcile/rollout/RolloutGate
  correct: "unexplained |= hold.revealsRelease();"
  faulty: ""
- name: unreadable-resource-loses-an-outcome
  file: reconcile/task/Tasks
  correct: " && !method(name).hasOutcomeThatNeedsNoSpec()"
  faulty: ""
- name: outdated-status-makes-a-resource-ready
  file: reconcile/disruption/Members
  correct: "&& !statusReader.isReady(resource.get())"
  faulty: "&& statusReader.isReady(resource.get())"
- name: readiness-finishes-a-guess
  file: reconcile/rollout/RolloutGate
  correct: "boolean done = plan"
  faulty: "boolean done = ready || plan"
- name: observation-hides-a-first-call
  file: reconcile/rollout/FirstCalls
  correct: "any -> true"
  faulty: "any -> any.role() != Role.OBSERVED"
- name: recorded-size-counts-as-applied
  file: reconcile/rollout/Hold
  correct: " && !scales"
  faulty: ""
- name: late-reference-holds-nothing-before-it
  file: reconcile/rollout/RolloutGate
  correct: "anticipateCauses(next);"
  faulty: ""
- name: shutdown-drops-events
  file: cluster/OperatorCluster
  correct: "flushEvents();"
  faulty: ""
- name: rejected-spec-hides-a-release
  file: reconcile/step/ArgumentResolver
  correct: "Permit.DELETE : Permit.COMPARE"
  faulty: "Permit.DELETE : Permit.UPDATE"
- name: repair-waits-for-a-join
  file: reconcile/disruption/DisruptionPlanner
  correct: "Phase.JOINING && member.health() != Health.DEGRADED"
  faulty: "Phase.JOINING"
- name: selector-follows-a-job
  file: reconcile/rollout/LiveFields
  correct: ".filter(Forecaster::runsServers)"
  faulty: ""
- name: lost-roster-adds-members-together
  file: reconcile/disruption/ObjectGroup
  correct: "isRunning() ? 1 : Long.MAX_VALUE"
  faulty: "Long.MAX_VALUE"
- name: repair-adds-members-without-a-roster
  file: reconcile/disruption/Membership
  correct: "|| !desired.isKnown()"
  faulty: "|| !desired.permit().allows(Permit.UPDATE)"
- name: late-reference-is-not-recorded
  file: reconcile/rollout/RolloutGate
  correct: "withSpec.completedWith(inputs.related())"
  faulty: "withSpec"
- name: later-version-of-a-reference-is-recorded
  file: reconcile/rollout/RolloutGate
  correct: "plan.steps(Role.RELATED)"
  faulty: "plan.steps(Role.RELATED).toList().reversed().stream()"
- name: terminating-workload-causes-a-wait
  file: reconcile/rollout/Forecaster
  correct: "runsServers(object) && !object.isMarkedForDeletion()"
  faulty: "runsServers(object)"
- name: adoption-makes-a-deployment-unready
  file: reconcile/step/ReadinessRules
  correct: "adopted.withoutAdoption(object)"
  faulty: "object"
- name: skipped-turn-delivers-the-next-release
  file: reconcile/rollout/RolloutTransitions
  correct: "return request == Request.SKIP"
  faulty: "return request == null"
- name: missing-member-is-ignored-without-a-roster
  file: reconcile/disruption/ObjectGroup
  correct: "isRunning() ? 1 :"
  faulty: "isRunning() ? 0 :"
- name: guess-lets-a-renamed-object-be-pruned
  file: reconcile/rollout/Hold
  correct: " && undesired.isEmpty()"
  faulty: ""
- name: ready-without-an-object-of-the-edit
  file: reconcile/rollout/Hold
  correct: "interruptsUpdate |= interrupted;"
  faulty: "interruptsUpdate |= interrupted && !objects.objects().isEmpty();"
- name: restored-status-passes-for-an-applied-edit
  file: reconcile/rollout/PacedPass
  correct: "rollouts.invalidateRestoredStatus(resource);"
  faulty: ""
- name: edit-is-recorded-only-after-its-writes
  file: reconcile/rollout/PacedPass
  correct: "gate.appliesEdit() && state"
  faulty: "false && state"
- name: incomplete-forecast-judges-later-methods
  file: reconcile/rollout/RolloutGate
  correct: " && forecast.complete()"
  faulty: ""
- name: starting-member-gives-up-a-proven-revision
  file: reconcile/disruption/DisruptionPlanner
  correct: "&& last.provenRevision() == null"
  faulty: ""
- name: unavailable-target-is-empty
  file: reconcile/placement/Pruners
  correct: "failures.accept(Failure.of(resource, DELETION, e).report());"
  faulty: "failures.accept(Report.EMPTY);"
- name: label-in-target-is-proof
  file: reconcile/placement/TargetSession
  correct: "!metadata().isTrusted(object, resource)"
  faulty: "resource == null"
- name: forbidden-namespace-is-available
  file: informer/SharedInformer
  correct: "reflector.isFailing() && reflector.problem()"
  faulty: "!reflector.isForbidden() && reflector.isFailing() && reflector.problem()"
- name: silent-target-is-not-probed
  file: reconcile/placement/TargetConnection
  correct: "platform.nanoTime() - probedAt >= PROBE_INTERVAL.toNanos()"
  faulty: "false"
- name: move-deletes-before-ready
  file: reconcile/placement/Moves
  correct: "if (!ready) {"
  faulty: "if (false) {"
- name: move-needs-no-confirmation
  file: reconcile/placement/TargetSelection
  correct: "if (!confirmations.allowsMove(step, former, wanted)) {"
  faulty: "if (false) {"
- name: confirmation-counts-twice
  file: reconcile/placement/Confirmations
  correct: "getUid() + \" \" + moves"
  faulty: "getUid()"
- name: second-copy-goes-unnoticed
  file: reconcile/placement/TargetSelection
  correct: "&& !other.equals(current)"
  faulty: "&& other.equals(current)"
- name: restored-resource-has-no-proof
  file: apply/TargetOwnershipMetadata
  correct: "return recorded == null || isCopy(operatorName, resource)"
  faulty: "return true"
- name: proof-is-valid-in-any-installation
  file: apply/TargetOwnershipMetadata
  correct: "installation, object.toString()"
  faulty: "object.toString()"
- name: unknown-passes-for-none
  file: reconcile/step/OptionalInputs
  correct: "(mayReturnNone(source) || hasLostResult(source, scope))"
  faulty: "hasLostResult(source, scope)"
- name: busy-input-is-a-loop
  file: apply/ApplyHistory
  correct: "newDesired != desiredDigest && newInputs != rate.inputs()"
  faulty: "false"
- name: task-counts-for-other-work
  file: reconcile/task/TaskSubject
  correct: "|| (certain"
  faulty: "|| (!certain"
