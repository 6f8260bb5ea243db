package io.davit.storage.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.model.GroupResource;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncryptionTest {

    private static final GroupResource SECRETS_RESOURCE = new GroupResource("", "secrets");
    private static final String FIRST_KEY = "/registry/secrets/default/one";
    private static final String SECOND_KEY = "/registry/secrets/default/two";

    @TempDir
    private Path directory;

    private final Store underlyingStore = MemoryStore.create();
    private Path configurationFile;

    @BeforeEach
    void setUp() {
        configurationFile = directory.resolve("encryption.yaml");
    }

    @AfterEach
    void close() {
        underlyingStore.close();
    }

    private static String base64Key(int number) {
        byte[] key = new byte[32];
        key[0] = (byte) number;
        return Base64.getEncoder().encodeToString(key);
    }

    private static String configurationYaml(String resources, String... providers) {
        return """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: %s
                  providers: [%s]
                """.formatted(resources, String.join(", ", providers));
    }

    private static String aesGcmProviderYaml(int number) {
        return "{aesgcm: {keys: [{name: key%d, secret: %s}]}}".formatted(number, base64Key(number));
    }

    private Encryption loadEncryption(String text) throws IOException {
        Files.writeString(configurationFile, text);
        return Encryption.of(configurationFile);
    }

    private String storedValue(String key) {
        return new String(underlyingStore.get(key).orElseThrow().value(), UTF_8);
    }

    private static String readValue(Store store, String key) {
        return new String(store.get(key).orElseThrow().value(), UTF_8);
    }

    @Test
    @Timeout(30)
    void keysAreRotatedWithoutARestart() throws Exception {
        try (Encryption encryption = loadEncryption(configurationYaml("[secrets]", aesGcmProviderYaml(1)))) {
            Store secrets = encryption.over(underlyingStore).keeping(SECRETS_RESOURCE);
            secrets.compareAndSet(FIRST_KEY, 0, "hush".getBytes(UTF_8));
            assertThat(storedValue(FIRST_KEY)).startsWith("k8s:enc:aesgcm:v1:key1:");
            assertThat(secrets.isOutdated(FIRST_KEY)).isFalse();

            Files.writeString(
                    configurationFile, configurationYaml("[secrets]", aesGcmProviderYaml(2), aesGcmProviderYaml(1)));
            awaitOutdated(secrets);

            assertThat(readValue(secrets, FIRST_KEY)).isEqualTo("hush");
            secrets.compareAndSet(FIRST_KEY, underlyingStore.revision(), "hush".getBytes(UTF_8));
            assertThat(storedValue(FIRST_KEY)).startsWith("k8s:enc:aesgcm:v1:key2:");
            assertThat(secrets.isOutdated(FIRST_KEY)).isFalse();
        }
    }

    private static void awaitOutdated(Store secrets) {
        Await.atMost(Duration.ofSeconds(30)).alias("the value is outdated").until(() -> secrets.isOutdated(FIRST_KEY));
    }

    @Test
    void readsPlaintextAndEncryptsItOnRewrite() throws Exception {
        underlyingStore.compareAndSet(FIRST_KEY, 0, "{}".getBytes(UTF_8));
        try (Encryption encryption =
                loadEncryption(configurationYaml("['*.*']", aesGcmProviderYaml(1), "{identity: {}}"))) {
            Store secrets = encryption.over(underlyingStore).keeping(SECRETS_RESOURCE);

            assertThat(readValue(secrets, FIRST_KEY)).isEqualTo("{}");
            assertThat(secrets.isOutdated(FIRST_KEY)).isTrue();
        }
        try (Encryption encryption = loadEncryption(configurationYaml("['*.']", aesGcmProviderYaml(1)))) {
            Entry entry = encryption
                    .over(underlyingStore)
                    .keeping(SECRETS_RESOURCE)
                    .get(FIRST_KEY)
                    .orElseThrow();

            assertThatThrownBy(entry::value)
                    .isInstanceOf(StoreException.class)
                    .hasMessage(
                            "unable to transform key \"" + FIRST_KEY
                                    + "\": the value is not encrypted, and the identity provider is not configured for its resource");
        }
    }

    @Test
    void anUndecryptableValueDoesNotAffectOthers() throws Exception {
        try (Encryption encryption = loadEncryption(configurationYaml("[secrets]", aesGcmProviderYaml(1)))) {
            Store secrets = encryption.over(underlyingStore).keeping(SECRETS_RESOURCE);
            secrets.compareAndSet(FIRST_KEY, 0, "one".getBytes(UTF_8));
            secrets.compareAndSet(SECOND_KEY, 0, "two".getBytes(UTF_8));
            // An attacker with access to the store swaps the values.
            underlyingStore.compareAndSet(
                    FIRST_KEY,
                    underlyingStore.revision() - 1,
                    underlyingStore.get(SECOND_KEY).orElseThrow().value());

            List<Entry> entries = secrets.list("/registry/secrets/", null, 0, 0).entries();

            assertThatThrownBy(() -> entries.getFirst().value())
                    .isInstanceOf(StoreException.class)
                    .hasMessageStartingWith("unable to transform key \"" + FIRST_KEY
                            + "\": the value was modified, or the secret of" + " k8s:enc:aesgcm:v1:key1: has changed");
            assertThat(new String(entries.getLast().value(), UTF_8)).isEqualTo("two");
        }
    }

    @Test
    void onlyConfiguredResourcesAreEncrypted() throws Exception {
        String both = configurationYaml("[secrets, deployments.apps]", aesGcmProviderYaml(1))
                + "- {resources: ['*.apps'], providers: [" + aesGcmProviderYaml(2) + "]}\n";
        try (Encryption encryption = loadEncryption(both)) {
            Store store = encryption.over(underlyingStore);
            write(store, new GroupResource("", "configmaps"), "/a");
            write(store, new GroupResource("apps", "deployments"), "/b");
            write(store, new GroupResource("apps", "daemonsets"), "/c");
            write(store, new GroupResource("batch", "jobs"), "/d");
        }

        assertThat(storedValue("/a")).isEqualTo("{}");
        assertThat(storedValue("/b")).startsWith("k8s:enc:aesgcm:v1:key1:");
        assertThat(storedValue("/c")).startsWith("k8s:enc:aesgcm:v1:key2:");
        assertThat(storedValue("/d")).isEqualTo("{}");
    }

    private static void write(Store store, GroupResource resource, String key) {
        store.keeping(resource).compareAndSet(key, 0, "{}".getBytes(UTF_8));
    }

    @Test
    void readsCommonFileEncodings() throws Exception {
        String text =
                '\uFEFF' + configurationYaml("[secrets]", aesGcmProviderYaml(1)).replace("\n", "\r\n");
        for (var encoding : List.of(UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Files.write(configurationFile, text.getBytes(encoding));

            Encryption.of(configurationFile).close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {kind: Secret} | `apiVersion: Unsupported value: "": supported values: "apiserver.config.k8s.io/v1"; kind: Unsupported value: "Secret": supported values: "EncryptionConfiguration"; resources: Required value: at least one is required`
            resources: [\\n  secret: hidden | `invalid YAML at line 2, column 17`
            [] | `resources[0].resources: Required value: at least one is required`
            ['*'] | `resources[0].resources[0]: Invalid value: "*": use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources`
            [Secrets] | `resources[0].resources[0]: Invalid value: "Secrets": must be in lower case`
            [secrets, '*.'] | `resources[0].resources: Invalid value: "secrets": using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked`
            """, quoteCharacter = '`')
    void reportsInvalidConfiguration(String text, String message) throws Exception {
        String content =
                text.startsWith("[") ? configurationYaml(text, aesGcmProviderYaml(1)) : text.replace("\\n", "\n");
        assertInvalid(content, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {aesgcm: {}} | `.aesgcm.keys: Required value: at least one is required`
            {aesgcm: {keys: [{name: a, secret: aGlkZGVu}]}} | `.aesgcm.keys[0].secret: Invalid value: must be 16 or 24 or 32 bytes in base64, not 6; generate a key with head -c 32 /dev/urandom | base64`
            {aescbc: {keys: [{secret: '&hidden'}]}} | `.aescbc.keys[0].name: Required value; resources[0].providers[0].aescbc.keys[0].secret: Invalid value: must be base64-encoded`
            {identity: } | `: Invalid value: must specify a provider; use identity: {} for no encryption`
            {identity: {}, aescbc: {}} | `: Invalid value: more than one provider specified in a single element, should split into different list elements`
            {aes: {}} | `.aes: Forbidden: unknown field; known fields are aescbc, aesgcm, identity, kms, secretbox; resources[0].providers[0]: Invalid value: must specify a provider; use identity: {} for no encryption`
            {kms: {name: 'a:b', endpoint: 'http://x', apiVersion: v2}} | `.kms.name: Invalid value: invalid KMS provider name a:b, must not contain ':'; resources[0].providers[0].kms.endpoint: Invalid value: "http://x": must be a socket such as unix:///var/run/kms.sock`
            {kms: {name: a, endpoint: 'unix:///a', timeout: soon}} | `.kms.apiVersion: Invalid value: must be v2: KMS v1, which is the default, is not supported; resources[0].providers[0].kms.timeout: Invalid value: "soon": must be a positive duration such as 3s`
            """)
    void reportsAnInvalidProvider(String provider, String message) throws Exception {
        assertInvalid(configurationYaml("[secrets]", provider), "resources[0].providers[0]" + message);
    }

    @Test
    void rejectsAShadowedRule() throws Exception {
        assertInvalid(
                configurationYaml("['*.*']", aesGcmProviderYaml(1))
                        + "- {resources: [secrets], providers: [identity: {}]}\n",
                "resources[1].resources: Invalid value: \"secrets\": masked by earlier rule \"*.*\"");
    }

    private void assertInvalid(String content, String message) throws IOException {
        Files.writeString(configurationFile, content);
        assertThatThrownBy(() -> Encryption.of(configurationFile))
                .isInstanceOf(StoreException.class)
                .hasMessage("the encryption configuration " + configurationFile + " is invalid: " + message)
                .hasNoCause();
    }
}
