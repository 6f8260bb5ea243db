/** Encryption providers that use kube-apiserver's storage formats. */
@NullMarked
package io.davit.storage.encryption.provider;

import org.jspecify.annotations.NullMarked;
