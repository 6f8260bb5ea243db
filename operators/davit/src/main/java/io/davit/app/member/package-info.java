/** {@code davit member}: manages the members of a highly available control plane. */
@NullMarked
package io.davit.app.member;

import org.jspecify.annotations.NullMarked;
