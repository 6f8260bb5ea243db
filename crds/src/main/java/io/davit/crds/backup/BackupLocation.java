package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import org.jspecify.annotations.Nullable;

/** A storage location for backups, and its encryption key. */
@Group("davit.io")
@Version("v1")
public class BackupLocation extends CustomResource<BackupLocation.Spec, BackupLocation.Status> implements Namespaced {

    @ValidationRule(
            value = "[has(self.directory), has(self.s3), has(self.git)].filter(x, x).size() == 1",
            message = "say where copies go: directory, s3 or git")
    @ValidationRule(
            value = "!has(self.git) || !has(self.readOnly) || !self.readOnly",
            message = "a Git location cannot be read-only, because nothing is restored from it")
    public record Spec(
            @JsonPropertyDescription(
                    "A directory below the one that the operator keeps backups in, such as a mounted volume.")
            @Nullable
            Directory directory,

            @JsonPropertyDescription("A bucket of Amazon S3 or of another server with its API.") @Nullable
            S3 s3,

            @JsonPropertyDescription("A Git repository that gets objects as plain YAML files. Secrets are left out.")
            @Nullable
            Git git,

            @JsonPropertyDescription("What copies are encrypted with. By default the operator makes a key"
                    + " and keeps it in the Secret davit-backup-key of this namespace: save it elsewhere, too.")
            @Nullable
            Encryption encryption,

            @JsonPropertyDescription("If true, the location is used only for restores: nothing is written or deleted.")
            @Nullable
            Boolean readOnly) {

        /** Creates the spec of a writable location. */
        public Spec(
                @Nullable Directory directory, @Nullable S3 s3, @Nullable Git git, @Nullable Encryption encryption) {
            this(directory, s3, git, encryption, null);
        }
    }

    public record Directory(
            @NotBlank @JsonPropertyDescription("Relative, such as team-a.")
            String path) {}

    public record S3(
            @NotBlank String bucket,

            @JsonPropertyDescription("The beginning of all names in the bucket, such as clusters/west.") @Nullable
            String prefix,

            @PrinterColumn
            @JsonPropertyDescription("The server's address. By default it is that of Amazon's region.")
            @Nullable
            String endpoint,

            @JsonPropertyDescription("By default us-east-1.") @Nullable
            String region,

            @JsonPropertyDescription("A Secret with accessKeyId, secretAccessKey and optionally sessionToken."
                    + " By default credentials come from the operator's environment.")
            @Nullable
            LocalObjectReference secretRef,

            @JsonPropertyDescription("The certificates that the server's is trusted by, as PEM.") @Nullable
            String caBundle,

            @JsonPropertyDescription("Whether the bucket is part of the URL's path instead of its host name."
                    + " The default is true with an endpoint, and false without.")
            @Nullable
            Boolean forcePathStyle) {

        /** Creates settings with the default addressing style. */
        public S3(
                String bucket,
                @Nullable String prefix,
                @Nullable String endpoint,
                @Nullable String region,
                @Nullable LocalObjectReference secretRef,
                @Nullable String caBundle) {
            this(bucket, prefix, endpoint, region, secretRef, caBundle, null);
        }
    }

    public record Git(
            @NotBlank @JsonPropertyDescription("Such as https://git.example.com/ops/cluster.git.")
            String url,

            @Default("main") String branch,

            @JsonPropertyDescription("The folder in the repository that gets the files.") @Nullable
            String path,

            @JsonPropertyDescription("A Secret with username and password, or a token as password.") @Nullable
            LocalObjectReference secretRef) {}

    @ValidationRule(
            value = "has(self.secretRef) != has(self.kms)",
            message = "say where the key is: in a Secret or in a key management service")
    public record Encryption(
            @JsonPropertyDescription(
                    "A Secret with key, 32 random bytes, or with password, any text of 12 characters or more.")
            @Nullable
            LocalObjectReference secretRef,

            @JsonPropertyDescription("A plugin for Kubernetes' KMS v2 API.") @Nullable
            Kms kms) {}

    public record Kms(
            @NotBlank @JsonPropertyDescription("Its socket, such as unix:///run/kms.sock.")
            String endpoint) {}

    public record Status(
            @JsonPropertyDescription("The size of everything in the location, in bytes.") @Nullable
            Long storedBytes,

            @JsonPropertyDescription("Runs that are there, of all Backups.") @Nullable
            Integer runs) {}
}
