/** Reads kubeconfig files as kubectl does, for operators, the command line and the console. */
@NullMarked
package io.davit.operator.runtime.kubeconfig;

import org.jspecify.annotations.NullMarked;
