/** Encryption at rest for a store, configured by kube-apiserver's EncryptionConfiguration. */
@NullMarked
package io.davit.storage.encryption;

import org.jspecify.annotations.NullMarked;
