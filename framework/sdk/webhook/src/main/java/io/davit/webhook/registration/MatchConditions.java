package io.davit.webhook.registration;

import io.davit.model.selector.LabelSelector;
import io.davit.operator.runtime.state.InstallationMark;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchCondition;

/**
 * The conditions with which the API server decides whether to call a webhook. A request that fails them is admitted even
 * while the webhook is down.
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
                    + " || !oldObject.?metadata.deletionTimestamp.hasValue()"
                    + " || object.metadata.?labels != oldObject.metadata.?labels"
                    + " || object.metadata.?annotations != oldObject.metadata.?annotations"
                    + " || size(object) != size(oldObject)"
                    + " || object.exists(f, f != 'metadata' && (!(f in oldObject) || object[f] != oldObject[f]))",
            "is-not-deleted");

    /**
     * Matches a creation, and an update of more than the status, the finalizers, the owner references and the
     * annotations in which an operator keeps its state.
     */
    static final MatchCondition EDIT = new MatchCondition(
            String.join(
                    " || ",
                    "oldObject == null",
                    "object.metadata.?labels != oldObject.metadata.?labels",
                    differ("object", "oldObject", "^(metadata|status)$"),
                    differ(
                            "object.metadata.?annotations.orValue({})",
                            "oldObject.metadata.?annotations.orValue({})",
                            "(" + String.join("|", StateAnnotation.BOOKKEEPING_SUFFIXES) + ")$")),
            "is-edit");

    static final MatchCondition NOT_EDIT = new MatchCondition("!(" + EDIT.getExpression() + ")", "is-not-edit");

    private MatchConditions() {}

    /** Matches an update of a resource that the installation with this selector has marked as its own. */
    static MatchCondition markedBy(String selector) {
        return new MatchCondition(
                ("oldObject != null && oldObject.metadata.?annotations.orValue({})"
                                + ".exists(k, k.endsWith('%s') && '%s' in oldObject.metadata.annotations[k].split(';'))")
                        .formatted(InstallationMark.ANNOTATION_SUFFIX, LabelSelector.parse(selector)),
                "is-marked");
    }

    /** Returns an expression that compares two maps, apart from the keys that match a pattern. */
    private static String differ(String left, String right, String ignoredKeys) {
        return ("%1$s.exists(k, (!(k in %2$s) || %1$s[k] != %2$s[k]) && !k.matches('%3$s'))"
                        + " || %2$s.exists(k, !(k in %1$s) && !k.matches('%3$s'))")
                .formatted(left, right, ignoredKeys);
    }
}
