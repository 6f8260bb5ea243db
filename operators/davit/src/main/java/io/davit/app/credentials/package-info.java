/** {@code davit kubeconfig} and {@code davit certs}: issue kubeconfigs and manage certificates. */
@NullMarked
package io.davit.app.credentials;

import org.jspecify.annotations.NullMarked;
