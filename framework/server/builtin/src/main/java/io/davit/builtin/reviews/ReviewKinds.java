package io.davit.builtin.reviews;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares the authentication and authorization reviews, which are never stored. */
public final class ReviewKinds {

    private ReviewKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("authentication.k8s.io/v1", "SelfSubjectReview", "selfsubjectreviews")
                        .verbs("create")
                        .withGenericStrategy(),
                BuiltInKind.of("authentication.k8s.io/v1", "TokenReview", "tokenreviews")
                        .verbs("create")
                        .withGenericStrategy(),
                BuiltInKind.of("authorization.k8s.io/v1", "LocalSubjectAccessReview", "localsubjectaccessreviews")
                        .namespaced()
                        .verbs("create")
                        .withGenericStrategy(),
                BuiltInKind.of("authorization.k8s.io/v1", "SelfSubjectAccessReview", "selfsubjectaccessreviews")
                        .verbs("create")
                        .withGenericStrategy(),
                BuiltInKind.of("authorization.k8s.io/v1", "SelfSubjectRulesReview", "selfsubjectrulesreviews")
                        .verbs("create")
                        .withGenericStrategy(),
                BuiltInKind.of("authorization.k8s.io/v1", "SubjectAccessReview", "subjectaccessreviews")
                        .verbs("create")
                        .withGenericStrategy());
    }
}
