package io.davit.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RightsTest {

    private static final User TEST_USER = new User() {
        @Override
        public String name() {
            return "alice";
        }

        @Override
        public List<String> groups() {
            return List.of("developers", "system:authenticated");
        }
    };

    private static final String REJECTION_PREFIX =
            "user \"alice\" (groups=[\"developers\" \"system:authenticated\"]) is"
                    + " attempting to grant RBAC permissions not currently held:\n";

    private final Rights permissions = new Rights(
            List.of(
                    rule("get,list", "", "configmaps", ""),
                    rule("*", "apps", "*/scale", ""),
                    rule("get", "", "secrets", "mine,ours"),
                    new Rule(List.of("get"), List.of(), List.of(), List.of(), List.of("/logs/*"))),
            "");

    @Test
    void allowsGrantingHeldPermissions() {
        assertThat(rejectionMessage(
                        rule("get", "", "configmaps", ""),
                        rule("list", "", "configmaps", "one"),
                        rule("fly", "apps", "deployments/scale", ""),
                        rule("get", "", "secrets", "mine"),
                        new Rule(List.of("get"), List.of(), List.of(), List.of(), List.of("/logs/a", "/logs/b/*"))))
                .isEmpty();
    }

    @Test
    void listsMissingPermissionsPerVerb() {
        assertThat(rejectionMessage(
                        rule("watch,get,list", "", "pods,configmaps", ""),
                        rule("get", "", "secrets", "yours,mine"),
                        rule("get", "apps", "deployments", ""),
                        new Rule(List.of("get"), List.of(), List.of(), List.of(), List.of("/logs", "/logs/a"))))
                .isEqualTo(REJECTION_PREFIX + """
                        {APIGroups:[""], Resources:["configmaps"], Verbs:["watch"]}
                        {APIGroups:[""], Resources:["pods"], Verbs:["watch" "get" "list"]}
                        {APIGroups:[""], Resources:["secrets"], ResourceNames:["yours"], Verbs:["get"]}
                        {APIGroups:["apps"], Resources:["deployments"], Verbs:["get"]}
                        {NonResourceURLs:["/logs"], Verbs:["get"]}""");
    }

    @Test
    void resourceNamesRuleDoesNotCoverUnrestrictedRule() {
        assertThat(rejectionMessage(rule("get", "", "secrets", "")))
                .isEqualTo(REJECTION_PREFIX + "{APIGroups:[\"\"], Resources:[\"secrets\"], Verbs:[\"get\"]}");
    }

    @Test
    void rejectsRulesThatAreTooLargeToCompare() {
        String many =
                String.join(",", IntStream.range(0, 1000).mapToObj(i -> "r" + i).toList());

        assertThat(rejectionMessage(rule(many, many, many, many)))
                .startsWith(REJECTION_PREFIX + "rules with more than 20000");
    }

    private String rejectionMessage(Rule... desired) {
        return permissions.refusalToGrant(TEST_USER, List.of(desired));
    }

    private static Rule rule(String verbs, String group, String resources, String names) {
        return new Rule(
                List.of(verbs.split(",")),
                List.of(group.split(",")),
                List.of(resources.split(",")),
                names.isEmpty() ? List.of() : List.of(names.split(",")),
                List.of());
    }
}
