package io.davit.webhook.review;

import io.davit.model.error.ApiException;
import io.davit.model.selector.LabelSelector;
import io.davit.operator.Admission;
import io.davit.operator.Webhook;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.plan.WebhookPlan;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The admission webhook for one kind, with its handler methods.
 *
 * @param name shown to users in denials, such as {@code webpages.example.com} or {@code image-policy.pods.core}
 */
public record AdmissionWebhook(
        String name, Kind<?> kind, Settings settings, List<BeanMethod> defaults, List<BeanMethod> checks) {

    /**
     * When the API server calls the webhook. An empty selector matches everything.
     *
     * @param mandatory whether it belongs to the operator of a custom resource, and has a check that no reconciliation
     *     can repeat. It then reviews every edit, in every namespace.
     */
    public record Settings(
            List<Admission.Operation> operations,
            String objectSelector,
            String namespaceSelector,
            FailurePolicy failurePolicy,
            boolean mandatory) {
        static Settings of(OperatorPlan operator) {
            boolean mandatory = CustomResource.class.isAssignableFrom(operator.resource())
                    && operator.steps(Role.CHECK).anyMatch(Step::isForAdmissionOnly);
            return new Settings(
                    List.of(Admission.Operation.CREATE, Admission.Operation.UPDATE),
                    operator.selector(),
                    "",
                    mandatory ? FailurePolicy.Fail : FailurePolicy.Ignore,
                    mandatory);
        }

        static Settings of(Webhook webhook) {
            for (String selector : List.of(webhook.objectSelector(), webhook.namespaceSelector())) {
                try {
                    LabelSelector.parse(selector);
                } catch (ApiException e) {
                    throw new IllegalArgumentException(
                            "webhook %s: '%s' is not a label selector: %s"
                                    .formatted(webhook.name(), selector, e.getMessage()),
                            e);
                }
            }
            return new Settings(
                    Stream.of(webhook.operations()).distinct().sorted().toList(),
                    webhook.objectSelector(),
                    webhook.namespaceSelector(),
                    webhook.failurePolicy(),
                    false);
        }
    }

    /** Returns the webhooks of an application's beans. */
    public static List<AdmissionWebhook> of(Map<OperatorPlan, Object> operators, Map<WebhookPlan, Object> webhooks) {
        Map<String, AdmissionWebhook> webhooksByName = new LinkedHashMap<>();
        operators.forEach((plan, bean) -> {
            MethodInvoker invoker = new MethodInvoker(plan.type(), plan.steps(), bean);
            plan.steps()
                    .forEach(step -> addStep(
                            webhooksByName,
                            operatorWebhookName(plan),
                            plan.resource(),
                            Settings.of(plan),
                            invoker,
                            step));
        });
        webhooks.forEach((plan, bean) -> {
            MethodInvoker invoker = new MethodInvoker(plan.type(), plan.steps(), bean);
            plan.steps().forEach(step -> {
                Class<? extends HasMetadata> kind =
                        step.method().getParameterTypes()[0].asSubclass(HasMetadata.class);
                String name = qualifiedName(plan.settings().name(), kind);
                addStep(webhooksByName, name, kind, Settings.of(plan.settings()), invoker, step);
            });
        });
        return List.copyOf(webhooksByName.values());
    }

    private static void addStep(
            Map<String, AdmissionWebhook> webhooksByName,
            String name,
            Class<? extends HasMetadata> kind,
            Settings settings,
            MethodInvoker invoker,
            Step step) {
        if (step.role() != Role.CHECK && step.role() != Role.DEFAULTS) {
            return;
        }
        AdmissionWebhook webhook = webhooksByName.computeIfAbsent(
                name, any -> new AdmissionWebhook(name, Kind.of(kind), settings, new ArrayList<>(), new ArrayList<>()));
        if (!webhook.settings.equals(settings)) {
            throw new IllegalArgumentException(
                    "two classes declare a webhook named %s with different failure policies, operations or selectors; rename one"
                            .formatted(name));
        }
        (step.role() == Role.CHECK ? webhook.checks : webhook.defaults).add(new BeanMethod(invoker, step));
    }

    /** An operator without an explicit name uses that of its resource. */
    private static String operatorWebhookName(OperatorPlan plan) {
        return plan.name().equals(HasMetadata.getFullResourceName(plan.resource()))
                ? plan.name()
                : qualifiedName(plan.name(), plan.resource());
    }

    /** Kubernetes requires a name with at least three segments. */
    private static String qualifiedName(String owner, Class<? extends HasMetadata> kind) {
        String group = HasMetadata.getGroup(kind);
        return owner + "." + HasMetadata.getPlural(kind) + "." + (group.isEmpty() ? "core" : group);
    }
}
