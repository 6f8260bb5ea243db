package io.davit.repository.blobstore;

import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * The ways to authenticate to Azure Blob Storage. A malformed value is an {@link IllegalArgumentException}, whose
 * message does not contain it.
 *
 * <p>Davit selects exactly one, because tenants choose a location's endpoint and Secret. The SDK's default chain would
 * probe metadata servers, run programs, and silently fall back to the operator's own identity.
 */
public sealed interface AzureCredentials {

    /** An access key of the storage account. */
    record AccountKey(String key) implements AzureCredentials {

        public AccountKey {
            if (!isBase64(key)) {
                throw new IllegalArgumentException("the account key is not base64-encoded");
            }
        }

        private static boolean isBase64(String text) {
            try {
                return Base64.getDecoder().decode(text).length > 0;
            } catch (IllegalArgumentException e) {
                return false;
            }
        }

        @Override
        public String toString() {
            return "an account key";
        }
    }

    /** A shared access signature: the query of a URL, with or without the question mark. */
    record SasToken(String query) implements AzureCredentials {

        public SasToken {
            if (!query.matches("\\??[-\\w%&=:.~+/,]+") || !query.contains("sig=") || query.contains("://")) {
                throw new IllegalArgumentException("the SAS token must be a URL's query, such as sv=…&sp=…&sig=…");
            }
        }

        @Override
        public String toString() {
            return "a SAS token";
        }
    }

    /** An application or a managed identity in Microsoft Entra ID. */
    record Principal(String authorityHost, String tenantId, String clientId) {

        public Principal {
            if (!tenantId.matches("[a-zA-Z0-9][-a-zA-Z0-9.]*")) {
                throw new IllegalArgumentException("the tenant ID must be a UUID or a domain name");
            }
        }

        /** Returns a principal in the cloud that {@code AZURE_AUTHORITY_HOST} selects, by default the public one. */
        public static Principal of(String tenantId, String clientId, Map<String, String> environment) {
            return new Principal(
                    findVariable(environment, "AZURE_AUTHORITY_HOST").orElse("https://login.microsoftonline.com/"),
                    tenantId,
                    clientId);
        }
    }

    /** The secret of a service principal. */
    record ClientSecret(Principal principal, String secret) implements AzureCredentials {

        @Override
        public String toString() {
            return "a secret of " + principal.clientId();
        }
    }

    /**
     * A service account token that Microsoft Entra ID exchanges for an access token.
     *
     * @see <a href="https://learn.microsoft.com/azure/aks/workload-identity-overview">Microsoft Entra Workload ID</a>
     */
    record WorkloadIdentity(Principal principal, Path tokenFile) implements AzureCredentials {}

    /** The user of {@code az login}. Runs the Azure CLI. */
    record AzureCli() implements AzureCredentials {}

    /** Returns the credentials in the variables that the Azure CLI and the workload identity webhook use. */
    static Optional<AzureCredentials> fromEnvironment(Map<String, String> environment) {
        return findVariable(environment, "AZURE_STORAGE_KEY")
                .<AzureCredentials>map(AccountKey::new)
                .or(() -> findVariable(environment, "AZURE_STORAGE_SAS_TOKEN").map(SasToken::new))
                .or(() -> findVariable(environment, "AZURE_CLIENT_SECRET")
                        .map(secret -> new ClientSecret(principalFromEnvironment(environment), secret)))
                .or(() -> findVariable(environment, "AZURE_FEDERATED_TOKEN_FILE")
                        .map(file -> new WorkloadIdentity(principalFromEnvironment(environment), Path.of(file))));
    }

    private static Principal principalFromEnvironment(Map<String, String> environment) {
        return Principal.of(
                requireVariable(environment, "AZURE_TENANT_ID"),
                requireVariable(environment, "AZURE_CLIENT_ID"),
                environment);
    }

    private static String requireVariable(Map<String, String> environment, String name) {
        return findVariable(environment, name)
                .orElseThrow(() -> new IllegalArgumentException("the environment variable " + name + " is not set"));
    }

    private static Optional<String> findVariable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
