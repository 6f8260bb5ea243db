/** The configurable authorizer chain. */
@NullMarked
package io.davit.apiserver.authorization;

import org.jspecify.annotations.NullMarked;
