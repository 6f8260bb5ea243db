/** Writes down who has asked for what, as an audit policy says. */
@NullMarked
package io.davit.apiserver.audit;

import org.jspecify.annotations.NullMarked;
