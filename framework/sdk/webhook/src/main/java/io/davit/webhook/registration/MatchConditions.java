package io.davit.webhook.registration;

import io.davit.model.selector.LabelSelector;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.state.InstallationMark;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchCondition;

/**
 * The conditions with which the API server decides whether to call a webhook. A request that fails them is admitted even
 * while the webhook is down.
 *
 * <p>The expressions use no optional types, which Kubernetes accepts only from 1.29. Charts allow 1.28.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#matching-requests-matchconditions">Matching
 *     requests: matchConditions</a>
 */
final class MatchConditions {

    /** Skips objects that are being deleted, so that their finalizers can be removed even if they are invalid. */
    static final MatchCondition NOT_TERMINATING = new MatchCondition(
            "object == null || !has(object.metadata) || !has(object.metadata.deletionTimestamp)", "is-not-deleted");

    /**
     * Skips only those updates of a terminating object that change nothing but finalizers and other bookkeeping
     * metadata. The object may exist for a long time, so any other change is reviewed.
     */
    static final MatchCondition NOT_FINALIZER_REMOVAL = new MatchCondition(
            "object == null || oldObject == null"
                    + " || !has(oldObject.metadata) || !has(oldObject.metadata.deletionTimestamp)"
                    + " || " + changed("labels")
                    + " || " + changed("annotations")
                    + " || size(object) != size(oldObject)"
                    + " || object.exists(f, f != 'metadata' && (!(f in oldObject) || object[f] != oldObject[f]))",
            "is-not-deleted");

    /**
     * Tests whether the change of the annotation {@code k} lets a deletion finish. That is the way out when a cleanup
     * fails, and whatever makes it fail may make a check or the whole operator fail too. Other annotations are still
     * reviewed, because they may tell a cleanup what to delete.
     */
    private static final String RELEASES = ("has(oldObject.metadata.deletionTimestamp)"
                    + " && (k in ['%s', '%4$s', 'kubectl.kubernetes.io/last-applied-configuration']"
                    + " || (k == '%s' && k in %3$s && %3$s[k] == 'Retain'))")
            .formatted(
                    Annotations.PAUSED,
                    DeletionPolicy.DELETION_POLICY_ANNOTATION,
                    mapOf("object", "annotations"),
                    DeletionPolicy.ABANDON_TARGET_ANNOTATION);

    /**
     * Matches a creation, and an update of more than the status, the finalizers, the owner references, the annotations
     * in which an operator keeps its state, and those that release a terminating resource.
     */
    static final MatchCondition EDIT = new MatchCondition(
            String.join(
                    " || ",
                    "oldObject == null",
                    changed("labels"),
                    differ("object", "oldObject", "k in ['metadata', 'status']"),
                    differ(
                            mapOf("object", "annotations"),
                            mapOf("oldObject", "annotations"),
                            "k.matches('(%s)$') || (%s)"
                                    .formatted(String.join("|", StateAnnotation.BOOKKEEPING_SUFFIXES), RELEASES))),
            "is-edit");

    static final MatchCondition NOT_EDIT = new MatchCondition("!(" + EDIT.getExpression() + ")", "is-not-edit");

    private MatchConditions() {}

    /** Matches an update of a resource that the installation with this selector has marked as its own. */
    static MatchCondition markedBy(String selector) {
        return new MatchCondition(
                ("oldObject != null && has(oldObject.metadata.annotations) && oldObject.metadata.annotations"
                                + ".exists(k, k.endsWith('%s') && '%s' in oldObject.metadata.annotations[k].split(';'))")
                        .formatted(InstallationMark.ANNOTATION_SUFFIX, LabelSelector.parse(selector)),
                "is-marked");
    }

    private static String changed(String metadataMap) {
        return mapOf("object", metadataMap) + " != " + mapOf("oldObject", metadataMap);
    }

    /** Returns an expression for an object's labels or annotations, which are absent if they are empty. */
    private static String mapOf(String object, String metadataMap) {
        return "(has(%1$s.metadata.%2$s) ? %1$s.metadata.%2$s : {})".formatted(object, metadataMap);
    }

    /** Returns an expression that compares two maps, apart from each key {@code k} that meets a condition. */
    private static String differ(String left, String right, String isIgnored) {
        return ("%1$s.exists(k, (!(k in %2$s) || %1$s[k] != %2$s[k]) && !(%3$s))"
                        + " || %2$s.exists(k, !(k in %1$s) && !(%3$s))")
                .formatted(left, right, isIgnored);
    }
}
