package io.davit.webhook.boot;

import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.plan.InvalidOperatorException;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.WebhookPlan;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.DefaultCluster;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.operator.runtime.boot.OperatorMode;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.boot.ServedWebhooks;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.operator.runtime.conversion.Conversions;
import io.davit.webhook.InProcessRegistration;
import io.davit.webhook.WebhookStatus;
import io.davit.webhook.Webhooks;
import io.davit.webhook.review.AdmissionWebhook;
import io.davit.webhook.review.ConstraintCheck;
import io.davit.webhook.review.ConversionReviews;
import io.davit.webhook.review.JakartaConstraints;
import io.davit.webhook.review.ReviewEndpoint;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import jakarta.validation.Validator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Auto-configuration that serves and registers webhooks for the {@code @Check} and {@code @Defaults} methods of every
 * {@link Operator} and {@link Webhook}, and for every conversion and {@link ReviewEndpoint}.
 */
@AutoConfiguration(
        after = OperatorAutoConfiguration.class,
        afterName = "org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration")
@ConditionalOnProperty(prefix = "davit.webhook", name = "enabled", matchIfMissing = true)
@ConditionalOnBean(KubernetesJson.class)
@EnableConfigurationProperties(WebhookProperties.class)
public final class WebhookAutoConfiguration {

    @Bean
    Webhooks davitWebhooks(
            ListableBeanFactory beans,
            ObjectProvider<ConstraintCheck> constraints,
            ObjectProvider<MeterRegistry> meters,
            DefaultCluster cluster,
            KubernetesJson json,
            Conversions conversions,
            OperatorProperties operators,
            OperatorMode mode,
            WebhookProperties properties,
            Environment environment) {
        String application = environment.getProperty("spring.application.name", "operator");
        return new WebhookFactory(
                        properties,
                        operators,
                        mode,
                        beans.getBeanProvider(InProcessRegistration.class).stream()
                                .findFirst(),
                        json.mapper(),
                        cluster::client,
                        application,
                        environment.getProperty("HOSTNAME", application))
                .create(
                        admissionWebhooks(beans, environment),
                        List.copyOf(beans.getBeansOfType(ReviewEndpoint.class).values()),
                        new ConversionReviews(json.mapper(), conversions),
                        constraints.getIfAvailable(ConstraintCheck::none),
                        meters.getIfAvailable(CompositeMeterRegistry::new));
    }

    @Bean
    ServedWebhooks davitServedWebhooks(
            ObjectProvider<Webhooks> webhooks, KubernetesJson json, Conversions conversions) {
        ServedWebhooks.Use use =
                new ConversionReviews(json.mapper(), conversions).crdNames().isEmpty()
                        ? ServedWebhooks.Use.ADMISSION
                        : ServedWebhooks.Use.CONVERSION;
        return () -> webhooks.getObject().isRunning() ? use : ServedWebhooks.Use.NONE;
    }

    @Bean
    WebhookStatus davitWebhookStatus(
            ObjectProvider<Webhooks> webhooks, WebhookProperties properties, DefaultCluster cluster) {
        return new DefaultWebhookStatus(webhooks::getObject, properties, cluster::client);
    }

    @Bean
    MeterBinder davitWebhookRegistrationGauge(ObjectProvider<Webhooks> webhooks) {
        return meters -> Gauge.builder(
                        "davit.webhook.registered", () -> webhooks.getObject().hasConfirmedRegistration() ? 1 : 0)
                .description("Whether the webhooks are registered with the API server")
                .register(meters);
    }

    private static List<AdmissionWebhook> admissionWebhooks(ListableBeanFactory beans, Environment environment) {
        List<String> errors = new ArrayList<>();
        Map<OperatorPlan, Object> operators = readPlans(
                beans.getBeansWithAnnotation(Operator.class),
                type -> OperatorPlan.of(type, environment::resolveRequiredPlaceholders),
                errors);
        Map<WebhookPlan, Object> webhooks =
                readPlans(beans.getBeansWithAnnotation(Webhook.class), WebhookPlan::of, errors);
        if (errors.isEmpty()) {
            try {
                return AdmissionWebhook.of(operators, webhooks);
            } catch (IllegalArgumentException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        throw new StartFailure(
                "Some webhook classes are invalid:\n\n    " + String.join("\n    ", errors),
                "Correct the methods as described in each line.");
    }

    private static <P> Map<P, Object> readPlans(
            Map<String, Object> beans, Function<Class<?>, P> reader, List<String> errors) {
        Map<P, Object> plans = new LinkedHashMap<>();
        beans.values().forEach(bean -> {
            try {
                plans.put(reader.apply(ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean))), bean);
            } catch (InvalidOperatorException e) {
                errors.addAll(e.errors());
            }
        });
        return plans;
    }

    /** Active if the application has a Jakarta Validator bean. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Validator.class)
    static class ConstraintConfiguration {

        @Bean
        @ConditionalOnMissingBean
        @ConditionalOnBean(Validator.class)
        ConstraintCheck davitWebhookConstraints(Validator validator) {
            return new JakartaConstraints(validator);
        }
    }
}
