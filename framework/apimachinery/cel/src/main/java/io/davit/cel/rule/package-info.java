/**
 * CRD validation rules ({@code x-kubernetes-validations}), which are checked when a CRD is written and evaluated when
 * an object is.
 */
@NullMarked
package io.davit.cel.rule;

import org.jspecify.annotations.NullMarked;
