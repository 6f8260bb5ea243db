/** Keeps the values of a store encrypted, as kube-apiserver's EncryptionConfiguration says. */
@NullMarked
package io.davit.storage.encryption;

import org.jspecify.annotations.NullMarked;
