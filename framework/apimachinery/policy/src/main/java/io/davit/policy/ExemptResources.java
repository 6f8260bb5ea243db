package io.davit.policy;

import io.davit.model.GroupResource;
import java.util.Set;

/**
 * The resources that are exempt from policies to prevent lockouts: the policies themselves, and authentication and
 * authorization reviews.
 */
public final class ExemptResources {

    private static final String ADMISSION_REGISTRATION_GROUP = "admissionregistration.k8s.io";
    private static final Set<GroupResource> RESOURCES = Set.of(
            new GroupResource(ADMISSION_REGISTRATION_GROUP, "validatingadmissionpolicies"),
            new GroupResource(ADMISSION_REGISTRATION_GROUP, "validatingadmissionpolicybindings"),
            new GroupResource(ADMISSION_REGISTRATION_GROUP, "mutatingadmissionpolicies"),
            new GroupResource(ADMISSION_REGISTRATION_GROUP, "mutatingadmissionpolicybindings"),
            new GroupResource("authentication.k8s.io", "tokenreviews"),
            new GroupResource("authentication.k8s.io", "selfsubjectreviews"),
            new GroupResource("authorization.k8s.io", "localsubjectaccessreviews"),
            new GroupResource("authorization.k8s.io", "selfsubjectaccessreviews"),
            new GroupResource("authorization.k8s.io", "selfsubjectrulesreviews"),
            new GroupResource("authorization.k8s.io", "subjectaccessreviews"));

    private ExemptResources() {}

    public static Set<GroupResource> all() {
        return RESOURCES;
    }

    public static boolean contains(GroupResource resource) {
        return RESOURCES.contains(resource);
    }
}
