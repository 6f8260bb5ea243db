package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Defaults;
import io.davit.operator.Desired;
import io.davit.operator.Webhook;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.model.annotation.Version;
import org.junit.jupiter.api.Test;

class WebhookPlanTest {

    @Webhook(name = "house-rules")
    static class HouseRules {

        @Check
        void tagged(Pod pod, Admission<Pod> admission) {}

        @Check
        void named(Service service) {}

        @Defaults
        Pod labelled(Pod pod) {
            return pod;
        }
    }

    @Test
    void readsMethodsForSeveralKinds() {
        WebhookPlan plan = WebhookPlan.of(HouseRules.class);
        assertThat(plan.steps()).extracting(Step::name).containsExactlyInAnyOrder("tagged", "named", "labelled");
        assertThat(plan.steps().stream().filter(Step::isForAdmissionOnly)).hasSize(1);
    }

    @Webhook(name = "Bad Rules")
    static class BadRules {

        @Check
        void all(GenericKubernetesResource any) {}

        @Check
        void every(HasMetadata any) {}

        @Check
        void login(TokenReview review) {}

        @Check
        void rights(SubjectAccessReview review) {}

        @Check
        void other(Service service, Admission<Pod> admission) {}

        @Check
        void odd(Pod pod, String text) {}

        @Defaults
        String text(Pod pod) {
            return "";
        }

        @Desired
        ConfigMap made(Pod pod) {
            return new ConfigMap();
        }
    }

    @Webhook(name = "empty")
    static class Empty {}

    @Version("v1")
    static class Ungrouped extends GenericKubernetesResource {}

    @Webhook(name = "ungrouped")
    static class UngroupedWebhook {
        @Check
        void check(Ungrouped object) {}
    }

    @Test
    void rejectsAKindWithoutAGroup() {
        assertThatThrownBy(() -> WebhookPlan.of(UngroupedWebhook.class))
                .hasMessageContaining("Ungrouped has no API group; annotate it with @Group");
    }

    @Test
    void reportsAllErrorsAtOnce() {
        assertThatThrownBy(() -> WebhookPlan.of(BadRules.class))
                .isInstanceOf(InvalidOperatorException.class)
                .message()
                .isEqualToNormalizingNewlines("""
                        BadRules: 'Bad Rules' is not a valid webhook name; use at most 120 lower case letters, digits, '-' and '.'
                        BadRules.all: the first parameter must be a concrete kind, such as Pod; a webhook cannot match all kinds
                        BadRules.every: the first parameter must be a concrete kind, such as Pod; a webhook cannot match all kinds
                        BadRules.login: webhooks cannot intercept TokenReview, because a failing one would lock out all users
                        BadRules.made is allowed only in an @Operator; a webhook has only @Check and @Defaults methods
                        BadRules.odd: 'text' is not a supported parameter; a @Check method takes the object and an Admission
                        BadRules.other takes a Service; declare Admission<Service> as its second parameter
                        BadRules.rights: webhooks cannot intercept SubjectAccessReview, because a failing one would lock out all users
                        BadRules.text returns String; return the Pod with its defaults""");
        assertThatThrownBy(() -> WebhookPlan.of(Empty.class)).hasMessageContaining("no admission methods found");
    }
}
