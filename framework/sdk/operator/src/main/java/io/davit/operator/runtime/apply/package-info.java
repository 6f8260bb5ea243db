/**
 * Reconciles an object to its desired state with as few writes as possible, without overwriting objects that belong to
 * others.
 */
@NullMarked
package io.davit.operator.runtime.apply;

import org.jspecify.annotations.NullMarked;
