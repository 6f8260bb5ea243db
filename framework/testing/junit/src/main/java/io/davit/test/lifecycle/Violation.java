package io.davit.test.lifecycle;

/** A promise that the operator has broken in a lifecycle. */
final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** What is checked. */
    enum Promise {
        INSTALLS("A fresh installation becomes ready"),
        KEEPS_DATA("No PVC, Secret or external resource is deleted unless the spec or a begun removal asks for it"),
        KEEPS_USED_CLAIMS("No PVC is pruned while a pod uses it"),
        NEEDS_OWNERSHIP("Nothing is deleted that the operator has not created for the resource"),
        ASKS_GUARD("No ready member is disrupted without the consent of its guard"),
        REPORTS_DELETIONS("Each deletion leaves an Event"),
        REPORTS_FAILURES("An exception appears in the Ready condition and in a Warning Event"),
        NEEDS_LEASE("No write and no external call starts unless the replica is the leader"),
        RESTARTS_SAFELY("A restart changes no object, and repeats no task"),
        ISOLATES("The trouble of one resource does not affect another"),
        KEEPS_MEMBERS("No removal of a member begins unless the spec or an administrator asks for it"),
        ONE_MEMBER_DOWN("The operator never takes a second member down"),
        SPARES_TASKS("No ready member is disrupted while a task is under way"),
        SPARES_RESTARTS("No task starts during a restart"),
        KEEPS_SPEC("No workload returns to an earlier spec by itself"),
        SEPARATES_CALLS("No two calls of a method overlap, and a cleanup waits for the other calls"),
        COUNTS_ATTEMPTS("A task runs once for each request, and only failures use up its attempts"),
        RESTORES_TASKS("A finished task does not run again after a restore"),
        PAUSES("No external call starts while the resource is paused or outside the selector"),
        KEEPS_UNSELECTED("A resource outside the selector keeps its dependents"),
        SPARES_JOBS("No edit stops a Job that runs once"),
        PROTECTS_EXTERNAL("The finalizer precedes the first call that needs a cleanup"),
        SATISFIES_SYSTEMS("The operator uses the managed systems as they require"),
        TRUTHFUL_READY("Ready is never true falsely"),
        FOLLOWS_INPUTS("A write that a changed input explains is not taken for a loop"),
        NAMES_TARGET("A resource whose target is unavailable is not ready, and says why"),
        MOVES_SAFELY("Objects leave a target only in a confirmed move, and once their successors are ready"),
        SHARES_TARGETS("Two installations leave each other's objects in a target alone"),
        JOINS_AGAIN("A member that returns on a new volume joins again"),
        PACES("A resource that waits for its turn in a rollout keeps its workloads and their configuration"),
        WAITS_FOR_UPDATES("No resource waits because of an edit or a restart alone"),
        BLAMES_NO_EDIT("A failure after an edit halts no rollout"),
        ENDS_WAITS("Every wait for a turn ends, or raises an alert"),
        TAKES_TURNS("A resource gets an update that restarts its pods only in a turn, and every turn counts"),
        HALTS("No turn begins during a halt or under skip, and a resource that waits says so"),
        SPARES_UNREADY("At most one unready resource gets a release with which none has been ready"),
        WORKS_WHILE_WAITING("A resource that waits for its turn is repaired and fails over, or says why not"),
        MASKS_SECRETS("The values of Secret arguments are masked in conditions and Events"),
        PROVES_REVISIONS("No second member moves to a revision with which none is ready"),
        INVARIANTS("The invariants hold, and no request is denied"),
        REPAIRS("A rejected edit stops no repair and no failover"),
        CONVERGES("When the faults stop, the resource reaches the state of a fresh installation"),
        FINALIZES("A deleted resource disappears, and leaves behind only what a fresh installation does");

        final String sentence;

        Promise(String sentence) {
            this.sentence = sentence;
        }
    }

    final Promise promise;

    Violation(Promise promise, String detail) {
        super("Violated: " + promise.sentence + ".\n  " + detail.replace("\n", "\n  "));
        this.promise = promise;
    }
}
