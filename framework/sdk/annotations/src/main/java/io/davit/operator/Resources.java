package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Convenience methods for names, labels and Secret data, intended for static import. */
public final class Resources {

    private Resources() {}

    public static String name(HasMetadata object) {
        return object.getMetadata().getName();
    }

    /**
     * Returns the name of a component of the object, such as {@code hello-html} for {@code hello}. A name longer than
     * 63 characters is truncated and ends with a hash.
     */
    public static String name(HasMetadata object, String part) {
        return Names.truncate(name(object) + "-" + part);
    }

    /**
     * Returns the default name of a {@link Desired} object of this kind. It has at most 52 characters for a StatefulSet
     * or CronJob and 63 for a Job, Service or Namespace, and no dots if the kind forbids them.
     *
     * @param part the component name, or empty for none
     */
    public static String name(HasMetadata object, String part, Class<? extends HasMetadata> kind) {
        return Names.toValidName(part.isEmpty() ? name(object) : name(object, part), kind);
    }

    /** Formats a reference to the object for messages, such as {@code Deployment default/web}. */
    public static String describe(HasMetadata object) {
        String namespace = object.getMetadata().getNamespace();
        return object.getKind() + " " + (namespace == null ? "" : namespace + "/") + name(object);
    }

    /**
     * Returns selector labels that identify the pods of this resource: {@code app.kubernetes.io/name} is the kind in
     * lower case, and {@code app.kubernetes.io/instance} is the resource's name. Selectors are immutable, so these
     * labels never change, nor does their order.
     */
    public static Map<String, String> labels(HasMetadata object) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("app.kubernetes.io/name", Names.truncate(object.getKind().toLowerCase(Locale.ROOT)));
        labels.put("app.kubernetes.io/instance", Names.truncate(name(object)));
        return Collections.unmodifiableMap(labels);
    }

    /**
     * Returns the decoded value of a key in a Secret.
     *
     * @throws Waiting if the Secret has no such key
     */
    public static String text(Secret secret, String key) {
        String set =
                secret.getStringData() == null ? null : secret.getStringData().get(key);
        if (set != null) {
            return set;
        }
        String encoded = secret.getData() == null ? null : secret.getData().get(key);
        if (encoded == null) {
            throw new Waiting("MissingKey", "Secret %s has no key '%s'".formatted(name(secret), key));
        }
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }
}
