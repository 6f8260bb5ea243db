package io.davit.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.model.json.Json;
import io.davit.repository.blobstore.AzureCredentials;
import io.davit.repository.blobstore.GcsCredentials;
import io.davit.repository.blobstore.S3Bucket;
import java.util.HashMap;
import java.util.Map;

/** Converts credentials to the keys of a BackupLocation's Secret. */
final class CredentialExport {

    private CredentialExport() {}

    static Map<String, String> of(S3Bucket.Credentials credentials) {
        Map<String, String> keys = new HashMap<>(
                Map.of("accessKeyId", credentials.accessKeyId(), "secretAccessKey", credentials.secretAccessKey()));
        credentials.sessionToken().ifPresent(token -> keys.put("sessionToken", token));
        return keys;
    }

    static Map<String, String> of(AzureCredentials credentials) {
        return switch (credentials) {
            case AzureCredentials.AccountKey account -> Map.of("accountKey", account.key());
            case AzureCredentials.SasToken token -> Map.of("sasToken", token.query());
            case AzureCredentials.ClientSecret client ->
                Map.of(
                        "tenantId",
                        client.principal().tenantId(),
                        "clientId",
                        client.principal().clientId(),
                        "clientSecret",
                        client.secret());
            default -> throw notTransferable("set AZURE_STORAGE_SAS_TOKEN");
        };
    }

    static Map<String, String> of(GcsCredentials credentials) {
        if (credentials instanceof GcsCredentials.CredentialFile file) {
            String json = TextFiles.read("the credential file", file.path());
            if (Json.parse(json.getBytes(UTF_8)).path("type").asString("").equals("service_account")) {
                return Map.of("serviceAccountKey", json);
            }
        }
        throw notTransferable("set GOOGLE_APPLICATION_CREDENTIALS to a service account key");
    }

    private static CommandException notTransferable(String remedy) {
        return new CommandException(
                "the operator cannot use your login: %s, or add --operator-identity or --no-operator"
                        .formatted(remedy));
    }
}
