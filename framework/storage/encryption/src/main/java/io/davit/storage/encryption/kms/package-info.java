/** Encryption with keys that a plugin guards, over the KMS v2 protocol of Kubernetes. */
@NullMarked
package io.davit.storage.encryption.kms;

import org.jspecify.annotations.NullMarked;
