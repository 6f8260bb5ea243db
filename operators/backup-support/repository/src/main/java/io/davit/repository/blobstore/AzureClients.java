package io.davit.repository.blobstore;

import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.core.http.policy.ExponentialBackoffOptions;
import com.azure.core.http.policy.RetryOptions;
import com.azure.identity.AadCredentialBuilderBase;
import com.azure.identity.AzureCliCredentialBuilder;
import com.azure.identity.ClientSecretCredentialBuilder;
import com.azure.identity.WorkloadIdentityCredentialBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import io.davit.model.proxy.EnvironmentProxy;
import io.davit.repository.blobstore.AzureCredentials.AccountKey;
import io.davit.repository.blobstore.AzureCredentials.AzureCli;
import io.davit.repository.blobstore.AzureCredentials.ClientSecret;
import io.davit.repository.blobstore.AzureCredentials.Principal;
import io.davit.repository.blobstore.AzureCredentials.SasToken;
import io.davit.repository.blobstore.AzureCredentials.WorkloadIdentity;
import java.time.Duration;

/** Configures the Azure SDK's client for a container. It uses the given credentials and never falls back to others. */
final class AzureClients {

    private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

    /** Shared, because the SDK cannot close a client. One with a CA bundle ends when it is garbage collected. */
    private static final HttpClient DEFAULT_HTTP_CLIENT = buildHttpClient(java.net.http.HttpClient.newBuilder());

    private AzureClients() {}

    static BlobContainerClient create(AzureContainer container, int maxAttempts) {
        HttpClient http = container
                .caBundle()
                .map(bundle -> buildHttpClient(
                        java.net.http.HttpClient.newBuilder().sslContext(CaBundles.withSystemRoots(bundle))))
                .orElse(DEFAULT_HTTP_CLIENT);
        BlobContainerClientBuilder builder = new BlobContainerClientBuilder()
                .endpoint(container.url().toString())
                .containerName(container.name())
                // The SDK's default is the newest version, which reaches some regions and clouds months later.
                .serviceVersion(BlobServiceVersion.V2023_11_03)
                .httpClient(http)
                .retryOptions(new RequestRetryOptions(
                        RetryPolicyType.EXPONENTIAL,
                        maxAttempts,
                        null,
                        RequestLimits.INITIAL_BACKOFF,
                        MAX_BACKOFF,
                        null));
        BlobContainerClientBuilder authenticated = switch (container.credentials()) {
            case AccountKey(String key) -> builder.credential(new StorageSharedKeyCredential(container.account(), key));
            case SasToken(String query) -> builder.sasToken(query);
            case ClientSecret(Principal principal, String secret) ->
                builder.credential(configure(new ClientSecretCredentialBuilder(), principal, http)
                        .clientSecret(secret)
                        .build());
            case WorkloadIdentity identity ->
                builder.credential(configure(new WorkloadIdentityCredentialBuilder(), identity.principal(), http)
                        .tokenFilePath(identity.tokenFile().toString())
                        .build());
            case AzureCli _ -> builder.credential(new AzureCliCredentialBuilder().build());
        };
        return authenticated.buildClient();
    }

    private static <T extends AadCredentialBuilderBase<T>> T configure(
            T builder, Principal principal, HttpClient http) {
        return builder.authorityHost(principal.authorityHost())
                // Discovery asks the public cloud about the authority, which only an administrator can set.
                .disableInstanceDiscovery()
                .tenantId(principal.tenantId())
                .clientId(principal.clientId())
                .httpClient(http)
                // The storage request is retried as a whole.
                .retryOptions(new RetryOptions(new ExponentialBackoffOptions().setMaxRetries(0)));
    }

    private static HttpClient buildHttpClient(java.net.http.HttpClient.Builder jdk) {
        return new JdkHttpClientBuilder(EnvironmentProxy.SYSTEM.configure(jdk))
                .connectionTimeout(RequestLimits.CONNECT_TIMEOUT)
                .writeTimeout(RequestLimits.READ_TIMEOUT)
                .responseTimeout(RequestLimits.READ_TIMEOUT)
                .readTimeout(RequestLimits.READ_TIMEOUT)
                .build();
    }
}
