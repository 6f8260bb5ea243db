package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.operator.Reconciled;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@JsonClassDescription("A storage location for backups, and its encryption key.")
@Group("davit.io")
@Version("v1")
@Reconciled
public class BackupLocation extends CustomResource<BackupLocation.Spec, BackupLocation.Status> implements Namespaced {

    @ValidationRule(
            value =
                    "[has(self.directory), has(self.s3), has(self.azure), has(self.gcs), has(self.git)].filter(x, x).size() == 1",
            message = "specify exactly one of directory, s3, azure, gcs and git")
    @ValidationRule(
            value = "!has(self.git) || !has(self.readOnly) || !self.readOnly",
            message = "a Git location cannot be read-only, because nothing is restored from it")
    @ValidationRule(
            value = "!has(self.s3) || !has(self.s3.asOf) || has(self.readOnly) && self.readOnly",
            message = "s3.asOf requires readOnly: true")
    public record Spec(
            @JsonPropertyDescription("Stores backups in a subdirectory of the operator's backup directory, which is"
                    + " typically a mounted volume.")
            @Nullable
            Directory directory,

            @JsonPropertyDescription("Stores backups in a bucket of Amazon S3 or an S3-compatible server.") @Nullable
            S3 s3,

            @JsonPropertyDescription("Exports objects to a Git repository as plain YAML files. Secrets are omitted.")
            @Nullable
            Git git,

            @JsonPropertyDescription(
                    "The key that encrypts the backups. Defaults to the Secret davit-backup-key in this"
                            + " namespace, which you create from a key that you keep outside the cluster. The operator"
                            + " generates that Secret only for a directory.")
            @Nullable
            Encryption encryption,

            @JsonPropertyDescription("If true, the location is used only for restores: nothing is written or deleted.")
            @Nullable
            Boolean readOnly,

            @JsonPropertyDescription("Stores backups in a container of Azure Blob Storage.") @Nullable
            Azure azure,

            @JsonPropertyDescription("Stores backups in a bucket of Google Cloud Storage.") @Nullable
            Gcs gcs) {

        /** Creates the spec of a location in a directory, S3 or Git. */
        public Spec(
                @Nullable Directory directory,
                @Nullable S3 s3,
                @Nullable Git git,
                @Nullable Encryption encryption,
                @Nullable Boolean readOnly) {
            this(directory, s3, git, encryption, readOnly, null, null);
        }
    }

    public record Directory(
            @NotBlank @JsonPropertyDescription("The path relative to the operator's backup directory, such as team-a.")
            String path) {}

    @ValidationRule(
            value = "!has(self.storageClass) || !self.storageClass.matches('(?i)^glacier$|archive')",
            message = "storageClass must allow immediate reads, as STANDARD_IA and GLACIER_IR do, because each run is"
                    + " read back")
    @ValidationRule(
            value = "!has(self.kmsKeyId) || has(self.serverSideEncryption) && self.serverSideEncryption != 'AES256'",
            message = "kmsKeyId requires serverSideEncryption: aws:kms")
    public record S3(
            @NotBlank @JsonPropertyDescription("The name of the bucket.")
            String bucket,

            @JsonPropertyDescription("The prefix of all object keys in the bucket, such as clusters/west.") @Nullable
            String prefix,

            @PrinterColumn
            @JsonPropertyDescription("The URL of the S3 server. Defaults to the Amazon S3 endpoint of the region.")
            @Nullable
            String endpoint,

            @JsonPropertyDescription(
                    "The region of the bucket. Defaults to the operator's AWS_REGION, or to us-east-1.")
            @Nullable
            String region,

            @JsonPropertyDescription("A Secret in this namespace with the keys accessKeyId, secretAccessKey and"
                    + " optionally sessionToken. Defaults to the credentials in the operator's environment.")
            @Nullable
            LocalObjectReference secretRef,

            @JsonPropertyDescription("PEM-encoded CA certificates used to verify the server's certificate.") @Nullable
            String caBundle,

            @JsonPropertyDescription("Whether to use path-style instead of virtual-hosted-style URLs. Defaults to true"
                    + " if endpoint is set, and to false otherwise.")
            @Nullable
            Boolean forcePathStyle,

            @Size(max = 63)
            @Pattern(regexp = "^[-A-Za-z0-9_]+$")
            @JsonPropertyDescription("The storage class of new objects, such as STANDARD_IA. Archive classes are not"
                    + " allowed. Defaults to the server's default class.")
            @Nullable
            String storageClass,

            @Pattern(regexp = "^(AES256|aws:kms|aws:kms:dsse)$")
            @JsonPropertyDescription("The server-side encryption of new objects: AES256 (SSE-S3), aws:kms (SSE-KMS) or"
                    + " aws:kms:dsse. Defaults to the bucket's setting.")
            @Nullable
            String serverSideEncryption,

            @Pattern(regexp = "^[!-~]+$")
            @JsonPropertyDescription("The ID, ARN or alias of the key for SSE-KMS. Defaults to the AWS managed key.")
            @Nullable
            String kmsKeyId,

            @JsonPropertyDescription("Reads a bucket with versioning as it was at this time, such as before its files"
                    + " were deleted or overwritten. Requires readOnly.")
            @Nullable
            Instant asOf) {}

    public record Azure(
            @NotBlank @Pattern(regexp = "^[a-z0-9]{3,24}$") @JsonPropertyDescription("The name of the storage account.")
            String account,

            @NotBlank
            @Pattern(regexp = "^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$")
            @JsonPropertyDescription("The name of the container.")
            String container,

            @JsonPropertyDescription("The prefix of all blob names in the container, such as clusters/west.") @Nullable
            String prefix,

            @JsonPropertyDescription(
                    "The URL of the account's Blob service. Defaults to https://ACCOUNT.blob.core.windows.net.")
            @Nullable
            String endpoint,

            @JsonPropertyDescription("A Secret in this namespace with the key accountKey, the key sasToken, or the keys"
                    + " tenantId, clientId and clientSecret. Defaults to the operator's workload identity.")
            @Nullable
            LocalObjectReference secretRef,

            @JsonPropertyDescription("PEM-encoded CA certificates to trust in addition to the public ones.") @Nullable
            String caBundle) {}

    public record Gcs(
            @NotBlank
            @Pattern(regexp = "^[a-z0-9][-a-z0-9_.]{1,220}[a-z0-9]$")
            @JsonPropertyDescription("The name of the bucket.")
            String bucket,

            @JsonPropertyDescription("The prefix of all object names in the bucket, such as clusters/west.") @Nullable
            String prefix,

            @JsonPropertyDescription("The URL of the service. Defaults to https://storage.googleapis.com.") @Nullable
            String endpoint,

            @JsonPropertyDescription("A Secret in this namespace whose key serviceAccountKey contains the JSON key of a"
                    + " service account. Defaults to the operator's workload identity.")
            @Nullable
            LocalObjectReference secretRef,

            @JsonPropertyDescription("PEM-encoded CA certificates to trust in addition to the public ones.") @Nullable
            String caBundle) {}

    public record Git(
            @NotBlank
            @JsonPropertyDescription("The URL of the repository, such as https://git.example.com/ops/cluster.git.")
            String url,

            @Default("main") @JsonPropertyDescription("The branch to push to.")
            String branch,

            @JsonPropertyDescription("The directory in the repository to write the files to. Defaults to the root.")
            @Nullable
            String path,

            @JsonPropertyDescription("A Secret in this namespace with the keys username and password. The password can"
                    + " be an access token.")
            @Nullable
            LocalObjectReference secretRef) {}

    @ValidationRule(
            value = "has(self.secretRef) != has(self.kms)",
            message = "specify exactly one of secretRef and kms")
    public record Encryption(
            @JsonPropertyDescription("A Secret in this namespace that contains either key (32 random bytes) or"
                    + " password (at least 12 characters). Mutually exclusive with kms.")
            @Nullable
            LocalObjectReference secretRef,

            @JsonPropertyDescription("A key management service, accessed through a Kubernetes KMS v2 plugin. Mutually"
                    + " exclusive with secretRef.")
            @Nullable
            Kms kms,

            @JsonPropertyDescription("A Secret in this namespace with the key to rotate away from. Once the location is"
                    + " Ready, that key no longer opens it, and this field can be removed. A bucket with versioning"
                    + " keeps its file as a noncurrent version.")
            @Nullable
            LocalObjectReference previousSecretRef) {}

    public record Kms(
            @NotBlank @JsonPropertyDescription("The socket of the KMS plugin, such as unix:///run/kms.sock.")
            String endpoint) {}

    public enum ObjectLock {
        None,
        Governance,
        Compliance,
        LegalHold,
        Unknown
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @JsonPropertyDescription(
                    "The total size of the data in the location, in bytes, without noncurrent versions.")
            @Nullable
            Long storedBytes,

            @JsonPropertyDescription("The number of runs in the location, across all Backups.") @Nullable
            Integer runs,

            @JsonPropertyDescription("True if the storage denies deleting new files, or locks them. Expired"
                    + " runs are kept until it allows their deletion.")
            @Nullable
            Boolean deletesDenied,

            @JsonPropertyDescription("Whether the bucket keeps deleted and overwritten files as noncurrent versions."
                    + " Reported only for a writable location in S3.")
            @Nullable
            Boolean versioned,

            @JsonPropertyDescription("The S3 Object Lock that new files get. It is Unknown if the credentials may not"
                    + " read locks. Reported only if versioned is true.")
            @Nullable
            ObjectLock objectLock) {}
}
