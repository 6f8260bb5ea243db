/** The ways to encrypt values, in the formats of kube-apiserver. */
@NullMarked
package io.davit.storage.encryption.provider;

import org.jspecify.annotations.NullMarked;
