/** Signs and validates service account tokens, and publishes their keys. */
@NullMarked
package io.davit.apiserver.account;

import org.jspecify.annotations.NullMarked;
