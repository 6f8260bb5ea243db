/** Asks the authorizers that an administrator has chosen who may do what. */
@NullMarked
package io.davit.apiserver.authorization;

import org.jspecify.annotations.NullMarked;
