/** Tokens of service accounts: how they are signed, read and published. */
@NullMarked
package io.davit.apiserver.account;

import org.jspecify.annotations.NullMarked;
