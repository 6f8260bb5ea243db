package io.davit.storage.encryption;

import io.davit.model.configuration.Section;
import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import io.davit.storage.encryption.kms.KmsProvider;
import io.davit.storage.encryption.provider.Algorithm;
import io.davit.storage.encryption.provider.Identity;
import io.davit.storage.encryption.provider.Provider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the encryption providers of a rule. */
final class ProviderReader {

    private static final String IDENTITY_TYPE = "identity";
    private static final String KMS_TYPE = "kms";
    private static final List<String> PROVIDER_TYPES =
            List.of("aescbc", "aesgcm", IDENTITY_TYPE, KMS_TYPE, "secretbox");
    private static final String UNIX_SCHEME = "unix://";
    private static final Duration DEFAULT_KMS_TIMEOUT = Duration.ofSeconds(3);

    private final Set<String> kmsNames = new HashSet<>();

    /** Returns one provider per key, in file order. */
    List<Provider> readAll(List<Section> entries) {
        List<Provider> all = new ArrayList<>();
        entries.forEach(each -> all.addAll(read(each)));
        return all;
    }

    private List<Provider> read(Section entry) {
        List<String> configured = PROVIDER_TYPES.stream().filter(entry::has).toList();
        entry.end();
        if (configured.size() != 1) {
            entry.errors()
                    .invalid(
                            entry.path(),
                            configured.isEmpty()
                                    ? "must specify a provider; use identity: {} for no encryption"
                                    : "more than one provider specified in a single element, should split into different list elements");
            return List.of();
        }
        String name = configured.getFirst();
        Section settings = entry.section(name);
        return switch (name) {
            case IDENTITY_TYPE -> {
                settings.end();
                yield List.of(Identity.PROVIDER);
            }
            case KMS_TYPE -> readKms(settings);
            default -> readKeys(settings, Algorithm.valueOf(name.toUpperCase(Locale.ROOT)));
        };
    }

    private static List<Provider> readKeys(Section section, Algorithm algorithm) {
        List<Provider> all = new ArrayList<>();
        for (Section key : EncryptionConfigurationReader.requireNonEmpty(section, "keys")) {
            String name = key.requiredText("name");
            byte[] secret = readSecret(key, algorithm);
            key.end();
            if (secret.length > 0) {
                all.add(algorithm.with(name, secret));
            }
        }
        section.end();
        return all;
    }

    /** Returns the decoded key, or an empty array if it is invalid. */
    private static byte[] readSecret(Section key, Algorithm algorithm) {
        String text = key.requiredText("secret");
        if (text.isEmpty()) {
            return new byte[0];
        }
        byte[] secret;
        try {
            secret = Base64.getDecoder().decode(text.strip());
        } catch (IllegalArgumentException e) {
            key.errors().invalid(key.at("secret"), "must be base64-encoded");
            return new byte[0];
        }
        if (algorithm.lengths().contains(secret.length)) {
            return secret;
        }
        String allowedLengths =
                algorithm.lengths().stream().map(String::valueOf).collect(Collectors.joining(" or "));
        boolean endsWithNewline = secret.length > 0 && secret[secret.length - 1] == '\n';
        key.errors()
                .invalid(
                        key.at("secret"),
                        "must be " + allowedLengths + " bytes in base64, not " + secret.length
                                + (endsWithNewline ? " (the last byte is a line break, probably added by echo)" : "")
                                + "; generate a key with head -c 32 /dev/urandom | base64");
        return new byte[0];
    }

    private List<Provider> readKms(Section section) {
        int before = section.errors().causes().size();
        if (!section.text("apiVersion").equals("v2")) {
            section.errors()
                    .invalid(section.at("apiVersion"), "must be v2: KMS v1, which is the default, is not supported");
        }
        String name = section.requiredText("name");
        if (name.contains(":")) {
            section.errors()
                    .invalid(section.at("name"), "invalid KMS provider name " + name + ", must not contain ':'");
        } else if (!name.isEmpty() && !kmsNames.add(name)) {
            section.errors()
                    .invalid(section.at("name"), "duplicate KMS provider name " + name + ", names must be unique");
        }
        String endpoint = section.requiredText("endpoint");
        if (!endpoint.isEmpty() && (!endpoint.startsWith(UNIX_SCHEME) || endpoint.length() == UNIX_SCHEME.length())) {
            section.errors()
                    .invalid(section.at("endpoint"), endpoint, "must be a socket such as unix:///var/run/kms.sock");
        }
        Duration timeout = readTimeout(section);
        section.end();
        return section.errors().causes().size() > before
                ? List.of()
                : List.of(new KmsProvider(name, Path.of(endpoint.substring(UNIX_SCHEME.length())), timeout));
    }

    private static Duration readTimeout(Section section) {
        String text = section.textOrNull("timeout");
        if (text == null) {
            return DEFAULT_KMS_TIMEOUT;
        }
        try {
            Duration timeout = Durations.parse(text);
            if (timeout.isPositive()) {
                return timeout;
            }
        } catch (UnreadableException e) {
            // reported below
        }
        section.errors().invalid(section.at("timeout"), text, "must be a positive duration such as 3s");
        return DEFAULT_KMS_TIMEOUT;
    }
}
