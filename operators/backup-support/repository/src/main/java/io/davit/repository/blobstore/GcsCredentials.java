package io.davit.repository.blobstore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The ways to authenticate to Google Cloud Storage. */
public sealed interface GcsCredentials {

    /**
     * The JSON key of a service account, which may come from an untrusted user. Other credential types are rejected,
     * because they can name files, programs and URLs to read a token from.
     */
    record ServiceAccountKey(String json) implements GcsCredentials {

        @Override
        public String toString() {
            return "a service account key";
        }
    }

    /** A trusted credential file of any type, such as the configuration of Workload Identity Federation. */
    record CredentialFile(Path path) implements GcsCredentials {}

    /** The identity that the metadata server of GKE or Compute Engine provides. */
    record MetadataServer() implements GcsCredentials {}

    /**
     * Returns the credentials of this process, without contacting a server.
     *
     * @see <a href="https://cloud.google.com/docs/authentication/application-default-credentials">The search order of
     *     Application Default Credentials</a>
     */
    static GcsCredentials fromEnvironment(Map<String, String> environment) {
        return findPathVariable(environment, "GOOGLE_APPLICATION_CREDENTIALS")
                .or(() -> findPathVariable(environment, "CLOUDSDK_CONFIG")
                        .or(() -> findPathVariable(environment, "APPDATA").map(data -> data.resolve("gcloud")))
                        .or(() -> findPathVariable(environment, "HOME").map(home -> home.resolve(".config/gcloud")))
                        .map(gcloud -> gcloud.resolve("application_default_credentials.json"))
                        .filter(Files::isRegularFile))
                .<GcsCredentials>map(CredentialFile::new)
                .orElseGet(MetadataServer::new);
    }

    private static Optional<Path> findPathVariable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name))
                .filter(value -> !value.isBlank())
                .map(Path::of);
    }
}
