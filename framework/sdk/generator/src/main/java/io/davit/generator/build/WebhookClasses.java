package io.davit.generator.build;

import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.plan.ConvertedVersions;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import java.lang.reflect.InvocationTargetException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The admission and conversion webhooks of an application.
 *
 * @param hasWebhooks whether it has any
 * @param convertedCrds the names of the CRDs that have a conversion webhook
 */
record WebhookClasses(boolean hasWebhooks, Set<String> convertedCrds) {

    private static final String WEBHOOK_LIBRARY_CLASS_FILE = "io/davit/webhook/Webhooks.class";
    private static final String ENDPOINT_CLASS = "io.davit.webhook.review.ReviewEndpoint";

    /** Finds the webhooks among the classes. There are none unless {@code davit-webhook} is on the class path. */
    static WebhookClasses scan(Collection<Class<?>> classes, ClassLoader loader) {
        if (loader.getResource(WEBHOOK_LIBRARY_CLASS_FILE) == null) {
            return new WebhookClasses(false, Set.of());
        }
        Set<String> convertedCrds = new TreeSet<>();
        classes.stream().flatMap(WebhookClasses::convertedCrdNames).forEach(convertedCrds::add);
        return new WebhookClasses(
                !convertedCrds.isEmpty() || classes.stream().anyMatch(WebhookClasses::declaresAdmissionWebhook),
                convertedCrds);
    }

    /**
     * Returns an error for each {@code @Webhook} class, conversion and check that takes an {@code Admission} if {@code
     * davit-webhook} is missing, because they would never be called.
     */
    static List<String> findErrors(Collection<Class<?>> classes, ClassLoader loader) {
        return loader.getResource(WEBHOOK_LIBRARY_CLASS_FILE) == null
                ? classes.stream()
                        .flatMap(WebhookClasses::findMissingLibraryErrors)
                        .toList()
                : List.of();
    }

    /** Returns the admission webhooks as {@code davit-webhook} would register them. That library is optional. */
    static List<?> loadAdmissionWebhooks(Collection<Class<?>> classes, ClassLoader loader) {
        if (loader.getResource(WEBHOOK_LIBRARY_CLASS_FILE) == null) {
            return List.of();
        }
        try {
            return (List<?>) Class.forName("io.davit.webhook.registration.DeclaredWebhooks", true, loader)
                    .getMethod("of", Collection.class)
                    .invoke(null, classes);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(e.getTargetException().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "davit-webhook is older than the generator; use one version for both", e);
        }
    }

    private static Stream<String> findMissingLibraryErrors(Class<?> type) {
        if (convertedCrdNames(type).findAny().isPresent()) {
            return Stream.of(type.getSimpleName()
                    + " declares a conversion, which requires io.davit:davit-webhook; add the dependency");
        }
        if (type.isAnnotationPresent(Webhook.class)) {
            return Stream.of(
                    type.getSimpleName() + " is a @Webhook, which requires io.davit:davit-webhook; add the dependency");
        }
        return type.isAnnotationPresent(Operator.class)
                ? OperatorPlan.of(type).steps().stream()
                        .filter(Step::isForAdmissionOnly)
                        .map(step ->
                                "%s.%s takes an Admission, which requires io.davit:davit-webhook; add the dependency"
                                        .formatted(type.getSimpleName(), step.name()))
                : Stream.empty();
    }

    private static boolean declaresAdmissionWebhook(Class<?> type) {
        return type.isAnnotationPresent(Webhook.class)
                || Stream.of(type.getInterfaces())
                        .anyMatch(each -> each.getName().equals(ENDPOINT_CLASS))
                || (type.isAnnotationPresent(Operator.class)
                        && OperatorPlan.of(type).steps().stream()
                                .anyMatch(step -> step.role() == Role.CHECK || step.role() == Role.DEFAULTS));
    }

    private static Stream<String> convertedCrdNames(Class<?> type) {
        return ConvertedVersions.declaredBy(type).map(ConvertedVersions::crdName);
    }
}
