package io.davit.apiserver.authorization;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.configuration.ConfigurationParser;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses an AuthorizationConfiguration file in kube-apiserver's format.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/#using-configuration-file-for-authorization">Using
 *     Authorization Configuration</a>
 */
final class AuthorizationConfiguration {

    private static final Duration MAX_WEBHOOK_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_MATCH_CONDITIONS = 64;
    private static final List<String> SUPPORTED_TYPES =
            Arrays.stream(AuthorizerType.values()).map(AuthorizerType::value).toList();

    private final Function<Path, WebhookTarget> kubeconfigLoader;
    private final FieldErrors errors = new FieldErrors();

    private AuthorizationConfiguration(Function<Path, WebhookTarget> kubeconfigLoader) {
        this.kubeconfigLoader = kubeconfigLoader;
    }

    /**
     * Returns the authorizers in order.
     *
     * @param kubeconfigs reads a webhook's kubeconfig, or throws with a descriptive message
     * @throws ConfigurationException listing all errors
     */
    static List<AuthorizerConfig> parse(String yaml, Function<Path, WebhookTarget> kubeconfigs) {
        return new AuthorizationConfiguration(kubeconfigs).read(yaml);
    }

    private List<AuthorizerConfig> read(String yaml) {
        Section root = ConfigurationParser.read(yaml, "AuthorizationConfiguration", errors);
        List<Section> entries = root.sections("authorizers");
        root.end();
        if (entries.isEmpty()) {
            errors.required(root.at("authorizers"), "at least one authorization mode must be defined");
        }
        List<AuthorizerConfig> all = new ArrayList<>();
        Set<AuthorizerType> types = EnumSet.noneOf(AuthorizerType.class);
        Set<String> names = new HashSet<>();
        for (Section entry : entries) {
            AuthorizerType type = readType(entry, types);
            String name = readName(entry, names);
            WebhookSettings webhook = readWebhook(entry, type);
            entry.end();
            if (type != null) {
                all.add(new AuthorizerConfig(type, name, webhook));
            }
        }
        if (!errors.isEmpty()) {
            throw ConfigurationException.of(errors.causes());
        }
        return all;
    }

    private @Nullable AuthorizerType readType(Section entry, Set<AuthorizerType> seen) {
        String value = entry.text("type");
        AuthorizerType type = AuthorizerType.fromValue(value);
        if (value.isEmpty()) {
            errors.required(entry.at("type"), "must be one of " + String.join(", ", SUPPORTED_TYPES));
        } else if (type == null) {
            errors.notSupported(entry.at("type"), value, SUPPORTED_TYPES);
        } else if (!seen.add(type) && type != AuthorizerType.WEBHOOK) {
            errors.duplicate(entry.at("type"), value);
        }
        return type;
    }

    private String readName(Section entry, Set<String> seen) {
        String name = entry.text("name");
        if (name.isEmpty()) {
            errors.required(entry.at("name"), "identifies the authorizer in metrics and logs");
        } else if (!seen.add(name)) {
            errors.duplicate(entry.at("name"), name);
        } else {
            Names.dns1123Subdomain(name)
                    .forEach(problem ->
                            errors.invalid(entry.at("name"), name, "authorizer name is invalid: " + problem));
        }
        return name;
    }

    private @Nullable WebhookSettings readWebhook(Section entry, @Nullable AuthorizerType type) {
        boolean hasWebhook = entry.has("webhook");
        if (type != AuthorizerType.WEBHOOK) {
            if (hasWebhook && type != null) {
                errors.invalid(entry.at("webhook"), "may only be specified when type=Webhook");
            }
            return null;
        }
        if (!hasWebhook) {
            errors.required(entry.at("webhook"), "required when type=Webhook");
            return null;
        }
        return readWebhook(entry.section("webhook"));
    }

    private @Nullable WebhookSettings readWebhook(Section section) {
        Duration timeout = readDuration(section, "timeout", Duration.ZERO);
        if (timeout.isZero()) {
            errors.required(section.at("timeout"), "such as 3s");
        } else if (timeout.compareTo(MAX_WEBHOOK_TIMEOUT) > 0) {
            errors.invalid(section.at("timeout"), section.text("timeout"), "must be > 0s and <= 30s");
        }
        Duration authorizedTtl = readDuration(section, "authorizedTTL", Duration.ofMinutes(5));
        Duration unauthorizedTtl = readDuration(section, "unauthorizedTTL", Duration.ofSeconds(30));
        boolean cacheAuthorized = isEnabled(section, "cacheAuthorizedRequests");
        boolean cacheUnauthorized = isEnabled(section, "cacheUnauthorizedRequests");
        String version = readOneOf(section, "subjectAccessReviewVersion", List.of("v1", "v1beta1"));
        String policy = readOneOf(section, "failurePolicy", List.of("NoOpinion", "Deny"));
        WebhookTarget target = readConnectionInfo(section.section("connectionInfo"));
        List<MatchCondition> conditions = readMatchConditions(section);
        section.end();
        return target == null
                ? null
                : new WebhookSettings(
                        target,
                        version,
                        timeout,
                        cacheAuthorized ? authorizedTtl : Duration.ZERO,
                        cacheUnauthorized ? unauthorizedTtl : Duration.ZERO,
                        policy.equals("Deny"),
                        conditions);
    }

    private static boolean isEnabled(Section section, String name) {
        return !section.has(name) || section.flag(name);
    }

    private String readOneOf(Section section, String name, List<String> supportedValues) {
        String value = section.text(name);
        if (value.isEmpty()) {
            errors.required(section.at(name), "must be " + String.join(" or ", supportedValues));
        } else if (!supportedValues.contains(value)) {
            errors.notSupported(section.at(name), value, supportedValues);
        }
        return value;
    }

    /**
     * @param defaultValue the default if the field is absent or zero
     */
    private Duration readDuration(Section section, String name, Duration defaultValue) {
        String text = section.text(name);
        try {
            Duration time = text.isEmpty() ? Duration.ZERO : Durations.parse(text);
            if (time.isNegative()) {
                errors.invalid(section.at(name), text, "must be > 0s");
            }
            return time.isZero() ? defaultValue : time;
        } catch (UnreadableException e) {
            errors.invalid(section.at(name), text, e.message());
            return MAX_WEBHOOK_TIMEOUT;
        }
    }

    private @Nullable WebhookTarget readConnectionInfo(Section connection) {
        String type = connection.text("type");
        String file = connection.text("kubeConfigFile");
        connection.end();
        if (!type.equals("KubeConfigFile")) {
            if (type.isEmpty()) {
                errors.required(connection.at("type"), "it is KubeConfigFile");
            } else {
                errors.notSupported(connection.at("type"), type, List.of("KubeConfigFile"));
            }
            return null;
        }
        if (file.isEmpty()) {
            errors.required(connection.at("kubeConfigFile"), "must reference the webhook's kubeconfig");
            return null;
        }
        if (!Path.of(file).isAbsolute()) {
            errors.invalid(connection.at("kubeConfigFile"), file, "must be an absolute path");
            return null;
        }
        try {
            return validateTarget(kubeconfigLoader.apply(Path.of(file)), connection);
        } catch (RuntimeException e) {
            errors.invalid(connection.at("kubeConfigFile"), file, String.valueOf(e.getMessage()));
            return null;
        }
    }

    private WebhookTarget validateTarget(WebhookTarget target, Section connection) {
        URI server = target.server();
        if (!"https".equals(server.getScheme())) {
            errors.invalid(
                    connection.at("kubeConfigFile"),
                    server.toString(),
                    "the authorization webhook's URL must begin with https");
        }
        return target;
    }

    private List<MatchCondition> readMatchConditions(Section section) {
        List<Section> entries = section.sections("matchConditions");
        String version = section.text("matchConditionSubjectAccessReviewVersion");
        if (version.isEmpty() && !entries.isEmpty()) {
            errors.required(
                    section.at("matchConditionSubjectAccessReviewVersion"),
                    "required if match conditions are specified");
        } else if (!version.isEmpty() && !version.equals("v1")) {
            errors.notSupported(section.at("matchConditionSubjectAccessReviewVersion"), version, List.of("v1"));
        }
        if (entries.size() > MAX_MATCH_CONDITIONS) {
            errors.tooMany(section.at("matchConditions"), entries.size(), MAX_MATCH_CONDITIONS);
            return List.of();
        }
        List<MatchCondition> conditions = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Section entry : entries) {
            String expression = entry.text("expression");
            entry.end();
            if (expression.isBlank()) {
                errors.required(entry.at("expression"), "must be a CEL expression");
            } else if (!seen.add(expression)) {
                errors.duplicate(entry.at("expression"), expression);
            } else {
                MatchCondition condition = MatchCondition.compile(expression, entry.at("expression"), errors);
                if (condition != null) {
                    conditions.add(condition);
                }
            }
        }
        return conditions;
    }
}
