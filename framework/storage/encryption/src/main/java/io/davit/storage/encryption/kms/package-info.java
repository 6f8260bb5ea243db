/** Envelope encryption with a plugin that implements the Kubernetes KMS v2 API. */
@NullMarked
package io.davit.storage.encryption.kms;

import org.jspecify.annotations.NullMarked;
