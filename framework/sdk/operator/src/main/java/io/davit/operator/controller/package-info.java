/** Low-level controllers, which declare their own watches and make their own writes. */
@NullMarked
package io.davit.operator.controller;

import org.jspecify.annotations.NullMarked;
